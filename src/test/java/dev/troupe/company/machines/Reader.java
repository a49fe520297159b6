package dev.troupe.company.machines;

import dev.troupe.app.process.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** Looks whether a machine has what was written through any of them. */
final class Reader implements AutoCloseable {

  /** Of a client that would rather ask again. */
  static final Duration IMPATIENT = Duration.ofMillis(500);

  private static final Duration PATIENT = Duration.ofSeconds(20);
  private static final int BATCH = 500;

  private final Machine machine;
  private final Jedis connection;

  Reader(Machine machine, String password) {
    this.machine = machine;
    this.connection = connect(machine, password, PATIENT);
  }

  static Jedis connect(Machine machine, String password, Duration replyLimit) {
    return new Jedis(
        new HostAndPort(machine.address(), Machine.REDIS_PORT),
        DefaultJedisClientConfig.builder()
            .resp2()
            .timeoutMillis((int) replyLimit.toMillis())
            .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
            .password(password)
            .build());
  }

  /** What a key must have, if its write was acknowledged. */
  static String valueOf(String key) {
    return "value of " + key;
  }

  /** Those of these keys that have not what was written to them. */
  List<String> missing(List<String> keys) {
    List<String> missing = new ArrayList<>();
    for (int from = 0; from < keys.size(); from += BATCH) {
      List<String> batch = keys.subList(from, Math.min(keys.size(), from + BATCH));
      List<String> values = read(batch);
      for (int i = 0; i < batch.size(); i++) {
        if (!valueOf(batch.get(i)).equals(values.get(i))) {
          missing.add("%s at %s: %s".formatted(batch.get(i), machine, values.get(i)));
        }
      }
    }
    return missing;
  }

  /** An election may come at any time on a busy machine, and a read is refused if it lasts. */
  private List<String> read(List<String> keys) {
    long deadline = System.nanoTime() + PATIENT.toNanos();
    while (true) {
      try {
        return connection.mget(keys.toArray(String[]::new));
      } catch (JedisDataException e) {
        if (!e.getMessage().matches("(CLUSTERDOWN|TRYAGAIN|LOADING) .*")
            || System.nanoTime() - deadline > 0
            || !Waits.pause(IMPATIENT)) {
          throw e;
        }
      }
    }
  }

  @Override
  public void close() {
    connection.close();
  }
}
