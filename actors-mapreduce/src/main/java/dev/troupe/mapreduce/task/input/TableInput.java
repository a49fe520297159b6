package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.BinaryRows;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.RandomInput;
import dev.troupe.mapreduce.task.table.RangeCut;
import dev.troupe.mapreduce.task.table.RangeFile;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells a table's format by the first bytes of each file, and opens its rows. */
public final class TableInput {
  /**
   * An object at the start, or at the start of a line behind some that are no JSON. CSV would
   * double its quotes.
   */
  private static final Pattern JSON =
      Pattern.compile("[\ufeff\\s]*+\\{\\s*+[\"}]|[^\t|]*?\n\\{\\s*+\"[^\"]++\"\\s*+:");

  /** An array, and not a header such as {@code [id],[name]}. */
  private static final Pattern JSON_ARRAY =
      Pattern.compile(
          "[\ufeff\\s]*+\\[\\s*+(\\{\\s*+([\"}]|$)|[\\[\"]|(null|true|false|-?[\\d.]++)?\\s*+(,|]\\s*+(\\[|$)|$))");

  private static final int BUFFER = 256 << 10;

  private TableInput() {}

  /** The name of the file's format, if the job reads it as Parquet or Avro. */
  public static Optional<String> binaryFormat(JobSpec job, byte[] head) {
    return InputKinds.of(job) == InputKind.TABLE ? BinaryFormat.nameOf(head) : Optional.empty();
  }

  /** Chooses the ranges that a split needs; empty if the job reads this file as a stream. */
  public static Optional<RangeCut> ranges(JobSpec job, Split split, byte[] head) {
    return binaryFormat(job, head).map(name -> ranges(job, split, BinaryFormat.named(name)));
  }

  private static RangeCut ranges(JobSpec job, Split split, BinaryFormat format) {
    return LoggedFiles.foreseenMapping(job, split.path())
        .map(
            mapping ->
                new RangeCut(
                    format.mapped(mapping),
                    split,
                    TableParameters.wanted(job),
                    InputFilter.of(job)))
        .orElseGet(() -> new RangeCut(format, split, column -> true, InputFilter.NONE));
  }

  /** Whether the job reads a table, and this file of it as CSV. */
  public static boolean isCsv(JobSpec job, byte[] head) {
    return InputKinds.of(job) == InputKind.TABLE
        && head.length > 0
        && BinaryFormat.nameOf(head).isEmpty()
        && !begins(JSON, job, head)
        && !begins(JSON_ARRAY, job, head);
  }

  /** Whether the job reads a table, and this file of it as an array of JSON. */
  static boolean isJsonArray(JobSpec job, byte[] head) {
    return InputKinds.of(job) == InputKind.TABLE && begins(JSON_ARRAY, job, head);
  }

  private static boolean begins(Pattern format, JobSpec job, byte[] head) {
    TextEncoding encoding = TextEncoding.of(head, new Parameters(job.parameters()));
    return format
        .matcher(new String(head, 0, Math.min(head.length, PackedFormat.HEAD), encoding.charset()))
        .lookingAt();
  }

  /** Refuses a file that has lost the mark of its format, and would pass for CSV without rows. */
  public static void checkMark(JobSpec job, String path, byte[] head) {
    if ((path.endsWith(".parquet") || path.endsWith(".avro"))
        && InputKinds.of(job) == InputKind.TABLE
        && BinaryFormat.nameOf(head).isEmpty()) {
      throw new InvalidJobException(
          path + " does not begin as Parquet or Avro does: it is damaged or cut short");
    }
  }

  /**
   * A chain passes {@code output.kind} to all its steps, also to one whose text the next step
   * parses.
   */
  public static void checkStep(JobSpec job, String path) {
    if (OutputPacking.isForTable(job)
        && InputKinds.of(job) == InputKind.TEXT
        && path.matches(".*/_temporary-.*/part-.-\\d+[.\\w]*\\.(csv|jsonl).*")) {
      throw new InvalidJobException(
          "a step of the chain would read the table "
              + path
              + " as text; choose the output in the last job, and not with -D output.kind");
    }
  }

  /** The rows of a piece of a task's input. */
  public static Rows open(MapTask task, InputPiece piece, ColumnMapping mapping, BadInput bad) {
    try {
      Optional<BinaryFormat> format = BinaryFormat.nameOf(piece.head()).map(BinaryFormat::named);
      Rows rows =
          format.isPresent()
              ? binary(task, piece, format.get().mapped(mapping))
              : text(task.job(), piece, bad);
      if (rows.skippedGroups() > 0) {
        bad.count(Counters.SKIPPED_ROW_GROUPS, rows.skippedGroups());
      }
      return rows;
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  private static Rows binary(MapTask task, InputPiece piece, BinaryFormat format)
      throws IOException {
    Path local = task.input();
    Split split = piece.split();
    if (FileList.isList(task.split()) || Packing.isPacked(task.job(), task.head())) {
      local = task.folder().resolve("table"); // such a piece is only a stream
      split =
          FileList.whole(
              split.path(), Files.copy(piece.in(), local, StandardCopyOption.REPLACE_EXISTING));
    }
    TableRanges ranges = local.endsWith(TableRanges.INPUT) ? TableRanges.of(local) : null;
    RangeFile copy = new RangeFile(local, split.fileLength());
    RandomInput file = ranges == null ? copy : new ReplicaFile(ranges, copy);
    Map<String, String> parameters = task.job().parameters();
    if (split.length() == 0 && LoggedFiles.foreseenMapping(task.job(), split.path()).isEmpty()) {
      // A sample's filter would choose another row group than the one that was fetched.
      parameters = new TreeMap<>(parameters);
      parameters.remove(RowFilter.PARAMETER);
    }
    return new BinaryRows(task.job().withParameters(parameters), format, file, split, copy);
  }

  public static Rows text(JobSpec job, InputPiece piece, BadInput bad) throws IOException {
    PushbackInputStream in = new PushbackInputStream(piece.in(), PackedFormat.HEAD);
    byte[] head = RecordLines.isHead(piece.head()) ? MapInput.peek(in) : piece.head();
    checkMark(job, piece.split().path(), head);
    TextReaders readers =
        new TextReaders(job, new InputPiece(piece.split(), piece.head(), in), bad);
    if (isJsonArray(job, head)) {
      return new TextRows.Json(readers.jsonArray(head), bad);
    }
    if (begins(JSON, job, head)) {
      return new TextRows.Json(readers.jsonLines(), bad);
    }
    return WrittenParts.isText(piece.split().path(), new Parameters(job.parameters()))
        ? readers.pairs()
        : new TextRows.Csv(readers.csv(), job, piece.split().path(), bad);
  }

  /** The rows of a whole file, outside any task. */
  public static Rows whole(JobSpec job, String path, RandomInput file, BadInput bad)
      throws IOException {
    return whole(job, path, file, ColumnMapping.NONE, bad);
  }

  /** Likewise for a file of a table with this mapping. */
  public static Rows whole(
      JobSpec job, String path, RandomInput file, ColumnMapping mapping, BadInput bad)
      throws IOException {
    Split split = FileList.whole(path, file.length());
    byte[] head = file.bytes(new RandomInput.Range(0, Math.min(PackedFormat.HEAD, file.length())));
    Optional<BinaryFormat> format = BinaryFormat.nameOf(head).map(BinaryFormat::named);
    if (format.isPresent()) {
      return new BinaryRows(job, format.get().mapped(mapping), file, split, () -> {});
    }
    MapInput.refuse(Packing.refusal(job, path, head));
    InputStream in =
        new BufferedInputStream(file.stream(new RandomInput.Range(0, file.length())), BUFFER);
    return text(
        job,
        Packing.isPacked(job, head)
            ? MapInput.unpacked(job, path, Packing.unpack(job, split, head, in))
            : new InputPiece(split, head, in),
        bad);
  }

  /** Whether any input is a table. The tasks of the job's other inputs get the same answer. */
  public static boolean readsTable(JobSpec job) {
    return job.input() == InputKind.TABLE
        || "table".equals(job.parameters().get(InputKinds.KIND))
        || Stream.iterate(0, input -> input + 1)
            .map(input -> job.parameters().get(MapperInputs.kind(input)))
            .takeWhile(Objects::nonNull)
            .anyMatch(InputKind.TABLE.name()::equals);
  }
}
