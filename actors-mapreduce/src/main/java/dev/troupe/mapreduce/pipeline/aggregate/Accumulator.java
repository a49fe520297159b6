package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;

/** The state of one aggregate for one group, as an object. */
interface Accumulator extends Scope.Receiver {

  /** Takes a row, on the map side. */
  void add(Object row);

  /** Writes the state, so that its end is seen from its bytes. */
  void write(ByteSink out);

  /** Takes the state of later rows, on the reduce side. */
  void merge(ByteSource in);

  @Override
  default void receive(ByteSource value) {
    throw new IllegalStateException(getClass().getName() + " has sent no value");
  }

  Object result();

  /** The result of the rows so far, after which more may come. */
  default Object resultSoFar() {
    return result();
  }
}
