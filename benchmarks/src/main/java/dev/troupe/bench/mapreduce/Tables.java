package dev.troupe.bench.mapreduce;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import dev.troupe.mapreduce.task.table.RangeFile;
import dev.troupe.mapreduce.task.table.RowWriter;
import dev.troupe.mapreduce.task.table.Rows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Generates orders and their customers in Parquet, and sums up a result. */
final class Tables {
  private static final int ORDERS_PER_CUSTOMER = 4;
  private static final int ROWS_PER_FILE = 2_500_000;
  private static final LocalDate FIRST_DAY = LocalDate.of(2024, 1, 1);
  private static final List<Column> ORDERS =
      List.of(
          Column.of("id", Kind.LONG),
          Column.of("customer", Kind.LONG),
          Column.of("shop", Kind.STRING),
          Column.decimal("total", 12, 2),
          Column.of("day", Kind.DATE));
  private static final List<Column> CUSTOMERS =
      List.of(
          Column.of("id", Kind.LONG),
          Column.of("name", Kind.STRING),
          Column.of("since", Kind.DATE));

  /** Says how the files are read and written; it never runs. */
  private static final JobSpec JOB =
      JobBuilder.describe(
          new Sort(),
          List.of("/in"),
          "/out",
          Map.of("input.kind", "table", "output.kind", "parquet"),
          Optional.empty());

  private Tables() {}

  /** Makes the folders {@code orders}, of so many rows, and {@code customers}. */
  static void write(Path folder, long orders) throws IOException {
    long customers = orders / ORDERS_PER_CUSTOMER + 1;
    write(
        folder.resolve("orders"),
        ORDERS,
        orders,
        id -> {
          SplittableRandom random = new SplittableRandom(id);
          return new Object[] {
            id,
            random.nextLong(customers),
            "shop " + random.nextInt(1_000),
            BigDecimal.valueOf(random.nextInt(100_000), 2),
            FIRST_DAY.plusDays(random.nextInt(1_096))
          };
        });
    write(
        folder.resolve("customers"),
        CUSTOMERS,
        customers,
        id ->
            new Object[] {
              id,
              "name " + Long.toString(new SplittableRandom(id).nextLong(1L << 40), 36),
              FIRST_DAY.minusDays(id % 3_000)
            });
  }

  private static void write(
      Path folder, List<Column> columns, long rows, LongFunction<Object[]> row) throws IOException {
    Files.createDirectories(folder);
    LongStream.range(0, (rows + ROWS_PER_FILE - 1) / ROWS_PER_FILE)
        .parallel()
        .forEach(
            part -> {
              Path file = folder.resolve("part-" + part + ".parquet");
              try (RowWriter out =
                  BinaryFormat.named(BinaryFormat.PARQUET)
                      .writer(JOB, columns, Files.newOutputStream(file))) {
                for (long id = part * ROWS_PER_FILE;
                    id < Math.min(rows, (part + 1) * ROWS_PER_FILE);
                    id++) {
                  out.write(row.apply(id));
                }
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
  }

  /** The number of a result's rows and the sum of their hashes, which no order or scale changes. */
  static String digest(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return Arrays.toString(
          files.filter(file -> file.toString().endsWith(".parquet")).toList().parallelStream()
              .map(Tables::countAndSum)
              .reduce(new long[2], (a, b) -> new long[] {a[0] + b[0], a[1] + b[1]}));
    }
  }

  private static long[] countAndSum(Path path) {
    long[] result = new long[2];
    try (RangeFile file = new RangeFile(path, Files.size(path));
        Rows rows =
            TableInput.whole(JOB, path.toString(), file, new BadInput(path.toString(), false))) {
      while (rows.next()) {
        long hash = 0;
        for (Object value : rows.value()) {
          hash =
              new SplittableRandom(
                      hash
                          + (value instanceof BigDecimal money
                              ? money.movePointRight(2).longValueExact()
                              : value.hashCode()))
                  .nextLong();
        }
        result[0]++;
        result[1] += hash;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return result;
  }
}
