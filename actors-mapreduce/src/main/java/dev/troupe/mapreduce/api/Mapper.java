package dev.troupe.mapreduce.api;

/**
 * The paper's Map: {@code (k1, v1) -> list(k2, v2)} (§2.2). An attempt of a map task has one object
 * for each file that it reads, made with the constructor that has no parameters.
 */
public interface Mapper<K1, V1, K2, V2> {

  /** Called before the first record. */
  default void begin(Context<K2, V2> context) throws Exception {}

  /** Called for each record of the split, in order. */
  void map(K1 key, V1 value, Context<K2, V2> context) throws Exception;

  /** Called after the last record. */
  default void end(Context<K2, V2> context) throws Exception {}
}
