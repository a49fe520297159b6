package dev.troupe.bench.redis;

import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * What is measured, and for how long. Each store has its turn in each run, on folders that are new.
 *
 * @param stores measured in turn, in this order
 * @param operations whose loads are measured
 * @param runs how often each has its turn
 * @param warmUp before the first measurement of a turn of a store that needs it, shared out among
 *     its loads
 * @param measured for each load in each turn, about
 * @param folder where servers write; deleted after each turn that went well
 */
public record RedisPlan(
    List<Store> stores,
    Set<Operation> operations,
    int runs,
    Duration warmUp,
    Duration measured,
    Path folder) {

  /** Connections of redis-benchmark. */
  private static final int CLIENTS = 64;

  private static final int PIPELINE = 16;

  /** {@code redis-benchmark -d}. */
  static final int VALUE_BYTES = 256;

  /** {@code redis-benchmark -r}; all of them are there before anything is measured. */
  static final int KEYS = 100_000;

  /** All loads, in the order in which a turn measures them. */
  public static final List<RedisLoad> LOADS =
      List.of(
          new RedisLoad(Operation.SET, CLIENTS, PIPELINE, OptionalDouble.of(0.6)),
          new RedisLoad(Operation.SET, CLIENTS, 1, OptionalDouble.empty()),
          new RedisLoad(Operation.GET, CLIENTS, PIPELINE, OptionalDouble.of(0.3)),
          new RedisLoad(Operation.GET, CLIENTS, 1, OptionalDouble.of(0.6)),
          new RedisLoad(Operation.HSET, CLIENTS, PIPELINE, OptionalDouble.empty()),
          new RedisLoad(Operation.HSET, CLIENTS, 1, OptionalDouble.empty()),
          new RedisLoad(Operation.QUEUE, CLIENTS, PIPELINE, OptionalDouble.empty()),
          new RedisLoad(Operation.QUEUE, CLIENTS, 1, OptionalDouble.empty()),
          new RedisLoad(Operation.ZADD, CLIENTS, PIPELINE, OptionalDouble.empty()),
          new RedisLoad(Operation.ZADD, CLIENTS, 1, OptionalDouble.empty()));

  public RedisPlan {
    stores = List.copyOf(stores);
    operations = Set.copyOf(operations);
  }

  /** Those of its operations. */
  public List<RedisLoad> loads() {
    return LOADS.stream().filter(load -> operations.contains(load.operation())).toList();
  }

  /** Those under which a store is measured. */
  List<RedisLoad> loads(Store store) {
    return loads().stream().filter(store::measuredUnder).toList();
  }

  /** What reports tell of it, beside the stores and loads. */
  public Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("runs", runs);
    figures.put("warmUpSeconds", warmUp.toSeconds());
    figures.put("seconds", measured.toSeconds());
    figures.put("valueBytes", VALUE_BYTES);
    figures.put("keys", KEYS);
    return figures;
  }
}
