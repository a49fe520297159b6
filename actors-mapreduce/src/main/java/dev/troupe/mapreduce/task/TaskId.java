package dev.troupe.mapreduce.task;

import dev.troupe.kryo.KryoMessage;
import java.util.Comparator;

/**
 * A task of a job.
 *
 * @param number counted from 0 for each kind; of a map task that of its split, of a reduce task
 *     that of its partition
 */
public record TaskId(Kind kind, int number) implements KryoMessage, Comparable<TaskId> {

  private static final Comparator<TaskId> ORDER =
      Comparator.comparing(TaskId::kind).thenComparingInt(TaskId::number);

  /** Which phase of the job a task belongs to. */
  public enum Kind implements KryoMessage {
    MAP,
    REDUCE
  }

  public static TaskId map(int number) {
    return new TaskId(Kind.MAP, number);
  }

  public static TaskId reduce(int number) {
    return new TaskId(Kind.REDUCE, number);
  }

  @Override
  public int compareTo(TaskId other) {
    return ORDER.compare(this, other);
  }

  /** As in {@code map-00017}. */
  @Override
  public String toString() {
    // Without String.format, as a worker does this for each step of progress.
    String digits = Integer.toString(number);
    String zeros = "0".repeat(Math.max(0, 5 - digits.length()));
    return (kind == Kind.MAP ? "map-" : "reduce-") + zeros + digits;
  }
}
