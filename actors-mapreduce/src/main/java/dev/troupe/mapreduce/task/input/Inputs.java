package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.streaming.StreamingJob;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.input.csv.CsvCuts;
import dev.troupe.mapreduce.task.input.csv.CsvFields;
import dev.troupe.mapreduce.task.input.csv.CsvOptions;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.side.SideCopies;
import dev.troupe.mapreduce.task.table.OutputColumns;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.List;

/** How the input of a job is divided among its map tasks. */
public final class Inputs {

  /** Each split of a divided file of CSV finds the header among so many first bytes. */
  public static final int LONGEST_HEAD = 64 << 10;

  private static final String SCAN_BYTES = "csv.scan-bytes";

  /** The submitter waits while the files are read, and not for long. */
  private static final long USUAL_SCAN_BYTES = 1 << 30;

  private Inputs() {}

  /** Whether the job's parameters say something possible about its input. */
  public static void check(JobSpec job) {
    try {
      Parameters parameters = new Parameters(job.parameters());
      InputParameters.maxRecord(parameters);
      InputParameters.readsOwnReplica(parameters);
      InputParameters.takesBinary(parameters);
      InputParameters.takesLastField(parameters);
      SideCopies.areShared(parameters);
      TextEncoding.of(new byte[0], parameters);
      Packing.check(job);
      scanBytes(job);
      FileList.isAllowed(job);
      if (MapperInputs.of(job).stream().anyMatch(one -> InputKinds.of(one) == InputKind.CSV)) {
        CsvOptions.of(parameters);
      }
      if (MapperInputs.of(job).stream().anyMatch(one -> InputKinds.of(one) == InputKind.TABLE)) {
        CsvOptions.of(parameters);
        TableParameters.checkInput(parameters);
        var unused = CsvFields.trim(parameters);
      }
    } catch (IllegalArgumentException e) {
      throw new InvalidJobException(e.getMessage(), e);
    }
  }

  /**
   * The splits of one file, in order. They are made as they are asked for: there may be very many.
   *
   * @param chunkBytes size of the file's chunks
   */
  public static List<Split> splits(JobSpec job, String path, long length, long chunkBytes) {
    if (job.input() == InputKind.WHOLE_FILE) {
      return List.of(new Split(path, 0, length, length));
    }
    if (job.input() == InputKind.RECORDS) {
      return chunks(path, length, chunkBytes);
    }
    if (InputKinds.readsFromStart(job, new byte[0]) || mayDropHeader(job, path)) {
      return new Splits(path, length, Math.max(1, length));
    }
    return new Splits(path, length, job.splitBytes() == 0 ? chunkBytes : job.splitBytes());
  }

  /** A script that skips the first line would drop a row of data in each further split. */
  private static boolean mayDropHeader(JobSpec job, String path) {
    return StreamingJob.runsPrograms(job)
        && InputKinds.of(job) == InputKind.TEXT
        && job.splitBytes() == 0
        && path.matches("(?is).*\\.[ct]sv");
  }

  /** The splits of a GFS file of records. */
  public static List<Split> splitsOfRecords(
      JobSpec job, String path, long length, long chunkBytes) {
    return InputKinds.readsStreams(job) && !InputKinds.readsFromStart(job, RecordLines.head())
        ? chunks(path, length, chunkBytes)
        : splits(job, path, length, chunkBytes);
  }

  /** Keys count within one chunk, so even a short last chunk is a split of its own. */
  private static List<Split> chunks(String path, long length, long chunkBytes) {
    return new Splits(path, length, chunkBytes, 0);
  }

  /**
   * How much CSV the planner may read to divide it. A mapper of the user's may count on getting a
   * file's rows all in one task.
   */
  public static long scanBytes(JobSpec job) {
    boolean ofTroupe =
        PipelineStage.is(job)
            || TableParameters.wantsOnlyColumns(job)
            || OutputColumns.areFoundLater(job);
    long bytes = new Parameters(job.parameters()).get(SCAN_BYTES, ofTroupe ? USUAL_SCAN_BYTES : 0);
    if (bytes < 0) {
      throw new IllegalArgumentException(SCAN_BYTES + " must be 0 or more, not " + bytes);
    }
    return InputKinds.of(job) == InputKind.CSV || InputKinds.of(job) == InputKind.TABLE ? bytes : 0;
  }

  /** How many of a file's first bytes the job's tasks need. */
  public static int headBytes(JobSpec job) {
    InputKind kind = InputKinds.of(job);
    return (kind == InputKind.CSV || kind == InputKind.TABLE)
            && (!CsvOptions.of(new Parameters(job.parameters())).multiline() || CsvCuts.areIn(job))
        ? LONGEST_HEAD
        : PackedFormat.HEAD;
  }

  /**
   * Which bytes of its file a split needs. Files of records are read by GFS's own library instead,
   * chunk by chunk, and their records brought to the local disk with the length of each before it,
   * in four bytes, the highest first.
   *
   * @param head the first {@link #headBytes} bytes of the file, or all if it has fewer
   */
  public static SplitCut cut(JobSpec job, Split split, byte[] head) {
    return Packing.cut(job, split, head).orElseGet(() -> plainCut(job, split, head));
  }

  private static SplitCut plainCut(JobSpec job, Split split, byte[] head) {
    Parameters parameters = new Parameters(job.parameters());
    int maxRecord = InputParameters.maxRecord(parameters);
    if (InputKinds.readsFromStart(job, head) && CsvCuts.startOf(job, split).isEmpty()) {
      return new FirstBytes(split.start() == 0 ? split.fileLength() : 0);
    }
    return switch (job.input()) {
      case TEXT, CSV, JSON_LINES, READER, TABLE ->
          new LineCut(split, TextEncoding.of(head, parameters), maxRecord);
      // Of a file that is too long, enough to see that.
      case WHOLE_FILE -> new FirstBytes(Math.min(split.fileLength(), maxRecord + 1L));
      case PAIRS -> new PairsCut(split);
      case RECORDS -> throw new IllegalArgumentException("records are not cut out of their file");
    };
  }
}
