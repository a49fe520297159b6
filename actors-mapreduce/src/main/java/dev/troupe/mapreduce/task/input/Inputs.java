package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;
import dev.troupe.mapreduce.task.packing.Packing;
import java.util.List;

/** How the input of a job is divided among its map tasks. */
public final class Inputs {

  private Inputs() {}

  /** Whether the job's parameters say something possible about its input. */
  public static void check(JobSpec job) {
    try {
      Parameters parameters = new Parameters(job.parameters());
      InputParameters.maxRecord(parameters);
      TextEncoding.of(new byte[0], parameters);
      Packing.check(job);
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
      // Keys count the records of one chunk, so even a short last chunk is a split of its own.
      return new Splits(path, length, chunkBytes, 0);
    }
    return new Splits(path, length, job.splitBytes() == 0 ? chunkBytes : job.splitBytes());
  }

  /**
   * Which bytes of its file a split needs. Files of records are read by GFS's own library instead,
   * chunk by chunk, and their records brought to the local disk with the length of each before it,
   * in four bytes, the highest first.
   *
   * @param head the first {@link Packing#HEAD} bytes of the file, or all if it has fewer
   */
  public static SplitCut cut(JobSpec job, Split split, byte[] head) {
    return Packing.cut(job, split, head).orElseGet(() -> plainCut(job, split, head));
  }

  private static SplitCut plainCut(JobSpec job, Split split, byte[] head) {
    Parameters parameters = new Parameters(job.parameters());
    int maxRecord = InputParameters.maxRecord(parameters);
    return switch (job.input()) {
      case TEXT -> new LineCut(split, TextEncoding.of(head, parameters), maxRecord);
      case WHOLE_FILE -> new WholeFileCut(split, maxRecord);
      case PAIRS -> new PairsCut(split);
      case RECORDS -> throw new IllegalArgumentException("records are not cut out of their file");
    };
  }
}
