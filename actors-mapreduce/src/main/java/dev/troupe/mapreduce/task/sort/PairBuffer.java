package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;

/** Pairs in memory, which become one run. */
interface PairBuffer {

  /**
   * Copies a pair, unless that would take more memory than the settings allow. An empty buffer
   * takes a pair of any size.
   *
   * @return whether it has taken the pair
   */
  boolean add(ByteSink key, ByteSink value, int hash, int partition);

  /** The same for a pair after which no other has its key, so the key need not be found again. */
  default boolean addLast(ByteSink key, ByteSink value, int hash, int partition) {
    return add(key, value, hash, partition);
  }

  /** Brings into the processor's cache what adding these pairs will read. */
  default void prefetch(PairBatch batch) {}

  /** Writes all pairs, sorted by partition and key. The buffer is of no use after that. */
  void writeTo(RunWriter out);
}
