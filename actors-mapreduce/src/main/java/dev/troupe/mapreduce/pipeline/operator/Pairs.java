package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.task.type.ByteSink;

/** Takes the pairs of a shuffle as bytes, which it copies. */
public interface Pairs {

  /** The key has the two parts of a {@link ShuffleKey}. */
  void add(ByteSink group, ByteSink order, ByteSink value);

  /** Passes on whatever is held back. */
  default void finish() {}

  /** Emits each pair by itself, so that the engine sorts it. */
  static Pairs single(Task task) {
    return (group, order, value) ->
        task.emit(new ShuffleKey(group.toBytes(), order.toBytes()), value.toBytes());
  }
}
