package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * What becomes of a record that cannot be read: it ends the job, or is counted if the job skips.
 */
public final class BadInput {

  /** Ends a message about a record that can be left out. */
  public static final String HOW_TO_SKIP =
      "; -D job.skip-bad-records=true skips and counts such records";

  /**
   * Where in its file a record begins.
   *
   * @param line from 1; 0 if it is not known
   */
  public record Place(long offset, long line) {
    @Override
    public String toString() {
      return "at byte " + offset + (line > 0 ? ", line " + line : "");
    }

    /** With the record's beginning, by which people find it where its line is not known. */
    public String with(String record) {
      String shown = record.length() > SHOWN ? record.substring(0, SHOWN) + "..." : record;
      return this + ": " + shown.replaceAll("\\p{Cc}", " ");
    }
  }

  private static final int SHOWN = 80;

  private final String path;
  private final boolean skip;
  private long skipped;
  private BiConsumer<String, String> listener = (place, cause) -> {};
  private boolean binary;
  private final Map<String, Long> counters = new TreeMap<>();

  public BadInput(String path, boolean skip) {
    this.path = path;
    this.skip = skip;
  }

  /** Tells the place and the cause of each record that is left out from here on. */
  public void onSkip(BiConsumer<String, String> listener) {
    this.listener = listener;
  }

  /** Returns if the record is to be left out. */
  void found(long offset, String what) {
    found(new Place(offset, 0), what);
  }

  public void found(Place place, String what) {
    found(place.toString(), what);
  }

  /** Returns if the record at this place is to be left out. */
  public void found(String place, String what) {
    if (!skip) {
      throw failure(place, what);
    }
    skipped++;
    listener.accept(place, what.replace(HOW_TO_SKIP, ""));
  }

  /** For what cannot be left out, as nothing behind it can be read either. */
  FaultException failure(long offset, String what) {
    return failure(new Place(offset, 0), what);
  }

  public FaultException failure(Place place, String what) {
    return failure(place.toString(), what);
  }

  /** Names the file and the place in it. */
  public FaultException failure(String place, String what) {
    return new FaultException(
        Fault.of(Fault.Kind.BAD_INPUT, "%s, %s: %s".formatted(path, place, what)));
  }

  /** Whether the job leaves out bad records. */
  public boolean skips() {
    return skip;
  }

  void markBinary() {
    binary = true;
  }

  /** Whether the file is read as text, but seems to be none. */
  public boolean isBinary() {
    return binary;
  }

  public void count(String counter) {
    count(counter, 1);
  }

  /** Adds to one of the task's counters. */
  public void count(String counter, long amount) {
    counters.merge(counter, amount, Long::sum);
  }

  /** What the task counts besides the {@link #skipped} records. */
  public Map<String, Long> counters() {
    return Collections.unmodifiableMap(counters);
  }

  public long skipped() {
    return skipped;
  }
}
