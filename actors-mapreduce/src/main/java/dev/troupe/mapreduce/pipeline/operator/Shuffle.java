package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.Site;
import java.io.Serializable;
import java.util.Iterator;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** An operator that brings rows together, and so is the middle of a stage. */
public interface Shuffle extends Serializable {

  /** How groups are divided among reduce tasks. */
  enum Partitioning {
    HASH,
    /** The group is a bucket's number, and each task gets as many of them. */
    BUCKET,
    /** Likewise, but the first task gets only the empty group. */
    FILTER_AND_BUCKET,
    /** By ranges of the order; there are no groups. */
    RANGE,
    SINGLE
  }

  /** The reduce side. */
  interface Receiver {

    /** Takes the values of one group; it need not read them all. */
    void group(ShuffleKey key, Iterator<byte[]> values);

    /** Called after the last group. */
    default void finish() {}
  }

  /** Takes stored pairs, and may hold some back until they end. */
  interface Relay extends BiConsumer<ShuffleKey, byte[]> {
    default void finish() {}
  }

  /** The map side, which makes pairs of the rows of one of the operator's tables. */
  Sink sender(int table, Task task);

  /** Takes the pairs that an earlier stage has made with a {@link #sender}. */
  default Relay relay(Task task) {
    return task::emit;
  }

  /** The reduce side, which passes its rows on. */
  Receiver receiver(Consumer<Object> next, Task task);

  /** The user's line; null in a stored plan that lacks it. */
  Site site();

  /** How its groups are divided. */
  Partitioning partitioning();

  /** A line for {@code --explain}, and the name of its stage. */
  String describe();
}
