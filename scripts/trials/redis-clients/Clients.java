import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * ShedLock and INCR over Lettuce. Arguments: the lease in ms, then ports. judge.py describes the
 * output.
 */
record Clients(String name, int port, StatefulRedisConnection<String, String> connection) {
  private static final String KEY = "job-lock:trial:job";

  public static void main(String[] args) {
    Duration lease = Duration.ofMillis(Long.parseLong(args[0]));
    // Lettuce's own delay grows to 30 s, and a client would miss most of the trial.
    RedisClient client =
        RedisClient.create(
            ClientResources.builder()
                .reconnectDelay(Delay.constant(Duration.ofMillis(500)))
                .build());
    for (int i = 1; i < args.length; i++) {
      int port = Integer.parseInt(args[i]);
      RedisURI node = RedisURI.create("127.0.0.1", port);
      Clients locker = new Clients("shedlock", port, client.connect(node));
      Clients counter = new Clients("lettuce-incr", port, client.connect(node));
      LockProvider locks = locks(port, client.getResources());
      new Thread(() -> locker.repeat(() -> locker.lock(locks, lease))).start();
      new Thread(() -> counter.repeat(counter::count)).start();
    }
  }

  private static LockProvider locks(int port, ClientResources resources) {
    var factory =
        new LettuceConnectionFactory(
            new RedisStandaloneConfiguration("127.0.0.1", port),
            LettuceClientConfiguration.builder().clientResources(resources).build());
    factory.afterPropertiesSet();
    // Without safeUpdate ShedLock releases by DEL, also a lock that another client has by then.
    return new RedisLockProvider.Builder(factory).environment("trial").safeUpdate(true).build();
  }

  private void lock(LockProvider locks, Duration lease) {
    long asked = System.nanoTime();
    var lock = locks.lock(new LockConfiguration(Instant.now(), "job", lease, Duration.ZERO));
    if (lock.isEmpty()) {
      report("busy", asked, "-");
      return;
    }
    long got = System.nanoTime();
    String token = connection.sync().get(KEY);
    LockSupport.parkNanos(20_000_000);
    report("held", asked, got);
    lock.get().unlock();
    report(Objects.equals(token, connection.sync().get(KEY)) ? "kept" : "released", asked, "-");
  }

  private void count() {
    long asked = System.nanoTime();
    String key = "java-" + port + "-" + asked;
    report("sent", asked, key);
    try {
      connection.sync().incr(key);
      report("counted", asked, key);
    } catch (RedisException e) {
      report("unknown", asked, key);
      throw e;
    }
  }

  private void repeat(Runnable work) {
    while (true) {
      try {
        work.run();
      } catch (RuntimeException e) {
        System.err.println(name + " " + e);
      }
      LockSupport.parkNanos(50_000_000);
    }
  }

  private void report(String kind, long asked, Object detail) {
    System.out.println(
        name + " " + port + " " + kind + " " + asked + " " + System.nanoTime() + " " + detail);
  }
}
