package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import java.util.Map;

/**
 * What becomes of a record that cannot be read: it ends the job, or is counted if the job skips.
 */
public final class BadInput {

  /** The counter of lines in which {@link InputParameters#MALFORMED} has replaced bytes. */
  static final String REPLACED = "lines with replaced bytes";

  /**
   * Where in its file a record begins.
   *
   * @param line from 1; 0 if it is not known
   */
  record Place(long offset, long line) {
    @Override
    public String toString() {
      return "at byte " + offset + (line > 0 ? ", line " + line : "");
    }
  }

  private final String path;
  private final boolean skip;
  private long skipped;
  private long replaced;

  public BadInput(String path, boolean skip) {
    this.path = path;
    this.skip = skip;
  }

  /** Returns if the record is to be left out. */
  void found(long offset, String what) {
    found(new Place(offset, 0), what);
  }

  void found(Place place, String what) {
    if (!skip) {
      throw failure(place, what);
    }
    skipped++;
  }

  /** For what cannot be left out, as nothing behind it can be read either. */
  FaultException failure(long offset, String what) {
    return failure(new Place(offset, 0), what);
  }

  FaultException failure(Place place, String what) {
    return new FaultException(
        Fault.of(Fault.Kind.BAD_INPUT, "%s, %s: %s".formatted(path, place, what)));
  }

  void replaced() {
    replaced++;
  }

  /** What the task counts besides the {@link #skipped} records. */
  public Map<String, Long> counters() {
    return replaced == 0 ? Map.of() : Map.of(REPLACED, replaced);
  }

  public long skipped() {
    return skipped;
  }
}
