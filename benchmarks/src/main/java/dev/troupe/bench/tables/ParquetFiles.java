package dev.troupe.bench.tables;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.RangeFile;
import dev.troupe.mapreduce.task.table.RowWriter;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Writes and reads local files of Parquet with the engine's own code. */
public final class ParquetFiles {

  /** Says how the files are read and written; it never runs. */
  private static final JobSpec JOB =
      JobBuilder.describe(
          new Sort(),
          List.of("/in"),
          "/out",
          Map.of("input.kind", "table", "output.kind", "parquet"),
          Optional.empty());

  private ParquetFiles() {}

  /** Writes one part of a table. */
  public interface Part {
    /** Writes the rows from {@code first} up to but without {@code end}. */
    void write(long number, long first, long end) throws IOException;
  }

  /** Writes a table on all cores, each row from its number. */
  public static void write(
      Path table, List<Column> columns, long rows, long rowsPerPart, LongFunction<Object[]> row)
      throws IOException {
    inParts(
        rows,
        rowsPerPart,
        (part, first, end) -> {
          try (RowWriter out = writer(table, part, columns)) {
            for (long number = first; number < end; number++) {
              out.write(row.apply(number));
            }
          }
        });
  }

  /** Cuts a number of rows into parts, and writes these on all cores. */
  public static void inParts(long rows, long rowsPerPart, Part part) throws IOException {
    // SLF4J warns if one thread logs while another starts it.
    LoggerFactory.getILoggerFactory();
    try {
      LongStream.range(0, (rows + rowsPerPart - 1) / rowsPerPart)
          .parallel()
          .forEach(
              number -> {
                long first = number * rowsPerPart;
                try {
                  part.write(number, first, Math.min(rows, first + rowsPerPart));
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Opens a part's file in the folder of its table. */
  public static RowWriter writer(Path table, long part, List<Column> columns) throws IOException {
    Path file = Files.createDirectories(table).resolve("part-" + part + ".parquet");
    return BinaryFormat.named(BinaryFormat.PARQUET)
        .writer(JOB, columns, Files.newOutputStream(file));
  }

  /** Lists a table's files in the order of their names. */
  public static List<Path> of(Path table) throws IOException {
    try (Stream<Path> files = Files.list(table)) {
      return files.filter(file -> file.toString().endsWith(".parquet")).sorted().toList();
    }
  }

  /** Calls the visitor at each row of a file. */
  public static void read(Path path, Consumer<Rows> visitor) {
    try (RangeFile file = new RangeFile(path, Files.size(path));
        Rows rows =
            TableInput.whole(JOB, path.toString(), file, new BadInput(path.toString(), false))) {
      while (rows.next()) {
        visitor.accept(rows);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
