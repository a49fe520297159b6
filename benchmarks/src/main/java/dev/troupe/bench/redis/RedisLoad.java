package dev.troupe.bench.redis;

import dev.troupe.bench.result.Point;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * What redis-benchmark is asked to do.
 *
 * @param clients connections, {@code -c}
 * @param pipeline commands that each of them sends together, {@code -P}
 * @param aim how many times as many as Redis ours should do
 */
public record RedisLoad(Operation operation, int clients, int pipeline, OptionalDouble aim)
    implements Point {

  public RedisLoad {
    if (clients < 1 || pipeline < 1) {
      throw new IllegalArgumentException("at least one: " + clients + " and " + pipeline);
    }
  }

  @Override
  public boolean write() {
    return operation != Operation.GET;
  }

  @Override
  public String kind() {
    return operation.name();
  }

  @Override
  public String label() {
    return "-c" + clients + " -P" + pipeline;
  }

  @Override
  public Map<String, Object> figures() {
    Map<String, Object> figures = new LinkedHashMap<>();
    figures.put("kind", kind());
    figures.put("clients", clients);
    figures.put("pipeline", pipeline);
    return figures;
  }

  /**
   * How many requests take about so long at a rate: a whole number of rounds, in each of which
   * every connection sends its pipeline once for each test, and never none.
   */
  long requests(Duration time, double perSecond) {
    long round = (long) clients * pipeline * operation.tests().size();
    double wanted = perSecond * time.toNanos() / Duration.ofSeconds(1).toNanos();
    return Math.max(1, (long) Math.ceil(wanted / round)) * round;
  }

  /**
   * The {@code -n} of each call of redis-benchmark that makes so many requests. A queue takes
   * several calls, or else it would grow with the store's speed, and perhaps beyond its memory.
   */
  List<Long> calls(long requests) {
    long ofEachTest = requests / operation.tests().size();
    long round = (long) clients * pipeline;
    long most =
        operation == Operation.QUEUE ? Math.max(1, RedisPlan.KEYS / round) * round : ofEachTest;
    List<Long> calls = new ArrayList<>();
    for (long left = ofEachTest; left > 0; left -= most) {
      calls.add(Math.min(left, most));
    }
    return calls;
  }
}
