package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;

/** The side of the shuffle that states work in. */
interface Scope {

  /** Carries values that no bounded state can hold through the shuffle, one by one. */
  interface Channel {

    /** Sends a value of the current row's group. */
    void send(ByteSink value);

    /** Sends a value of this group. */
    default void send(int group, ByteSink value) {
      send(value);
    }

    /** Names what gets the values of the current group. */
    void deliverTo(Receiver receiver);
  }

  /** The end of a channel. */
  interface Receiver {

    /** Takes a value of the only group in the cells, after all states. */
    void receive(ByteSource value);

    /** Learns of a value of any group, which differs from all others that it gets. */
    default void receiveDifferent(int group) {
      throw new IllegalStateException(getClass().getName() + " needs its values");
    }
  }

  Cells cells();

  /**
   * Opens a further channel. Both sides open theirs in the same order.
   *
   * @param sorted whether values arrive in the order of their bytes, or as the input had them
   */
  Channel channel(boolean sorted);

  /** Counts memory that a state has grown by. */
  void charge(long bytes);

  /** Counts memory of the group's lists; throws the user's mistake if they take too much. */
  default void collected(long bytes) {}

  ByteSink newSink();
}
