package dev.troupe.mapreduce.pipeline;

import java.io.Serializable;
import java.util.function.Consumer;

/** Makes any number of rows of one group; see {@link Groups#inOrder}. */
@FunctionalInterface
public interface GroupFn<K, T, R> extends Serializable {

  /**
   * Called once for each group.
   *
   * @param rows read from the disk, so there may be any number, and you can iterate only once
   */
  void apply(K key, Iterable<T> rows, Consumer<R> out);
}
