package dev.troupe.vmft.machine;

import java.util.List;

/** What one {@link Machine#run} has put out, and why it has returned. */
public record Step(List<Output> outputs, Outcome outcome) {
  /** Why a run has returned. */
  public sealed interface Outcome {}

  /**
   * The guest waits for an input, or until {@link Nondeterminism#clock} shows this time.
   *
   * @param wakeAt {@link #AT_ONCE} if it has only had its share, {@link #NEVER} without a timer
   */
  public record Waiting(long wakeAt) implements Outcome {
    /** It can go on. */
    public static final long AT_ONCE = 0;

    /** Only an input wakes it. */
    public static final long NEVER = Long.MAX_VALUE;
  }

  /** The guest has ended by itself. */
  public record Exited(int code) implements Outcome {}

  /**
   * A trap or a limit has ended the guest. Another copy need not meet a limit at the same place.
   */
  public record Crashed(String reason) implements Outcome {}
}
