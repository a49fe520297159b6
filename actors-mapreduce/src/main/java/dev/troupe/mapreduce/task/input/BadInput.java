package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;

/**
 * What becomes of a record that cannot be read: it ends the job, or is counted if the job skips.
 */
public final class BadInput {

  private final String path;
  private final boolean skip;
  private long skipped;

  public BadInput(String path, boolean skip) {
    this.path = path;
    this.skip = skip;
  }

  /** Returns if the record is to be left out. */
  void found(long offset, String what) {
    if (!skip) {
      throw failure(offset, what);
    }
    skipped++;
  }

  /** For what cannot be left out, as nothing behind it can be read either. */
  FaultException failure(long offset, String what) {
    return new FaultException(
        Fault.of(Fault.Kind.BAD_INPUT, "%s, at byte %s: %s".formatted(path, offset, what)));
  }

  public long skipped() {
    return skipped;
  }
}
