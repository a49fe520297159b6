package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.task.type.ByteSink;

/** The side of the shuffle that accumulators work in. */
interface Scope {

  /** Carries values that no bounded state can hold through the shuffle, one by one. */
  interface Channel {

    /** Sends a value of the current row's group. */
    default void send(ByteSink value) {
      throw new IllegalStateException("the reduce side sends nothing");
    }

    /** Names the accumulator of the current group, which gets the values. */
    default void deliverTo(Accumulator receiver) {}
  }

  /**
   * Opens a further channel. Both sides open theirs in the same order.
   *
   * @param sorted whether values arrive in the order of their bytes, or as the input had them
   */
  Channel channel(boolean sorted);

  /** Counts memory that a state has grown by. */
  default void charge(long bytes) {}

  /** Counts memory of the group's lists; throws the user's mistake if they take too much. */
  default void collected(long bytes) {}

  ByteSink newSink();
}
