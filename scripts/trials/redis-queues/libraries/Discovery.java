import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.config.Config;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisSentinelPool;

/** Jedis, Lettuce and Redisson write by Sentinel. ../discovery.py describes their files. */
public class Discovery {
  public static void main(String[] arguments) throws IOException {
    List<String> sentinels =
        Stream.of(System.getenv("SENTINELS").split(",")).map(port -> "127.0.0.1:" + port).toList();

    var pool = new JedisSentinelPool("mymaster", Set.copyOf(sentinels));
    repeat(
        "jedis",
        () -> {
          try (Jedis jedis = pool.getResource()) {
            jedis.incr("jedis");
          }
        });

    var uri =
        RedisURI.create("redis-sentinel://" + String.join(",", sentinels) + "?timeout=3s#mymaster");
    var lettuce = MasterReplica.connect(RedisClient.create(), StringCodec.UTF8, uri).sync();
    repeat("lettuce", () -> lettuce.incr("lettuce"));

    Config config = new Config();
    var servers = config.useSentinelServers().setMasterName("mymaster");
    sentinels.forEach(address -> servers.addSentinelAddress("redis://" + address));
    repeat("redisson", Redisson.create(config).getAtomicLong("redisson")::incrementAndGet);
  }

  private static void repeat(String name, Runnable write) throws IOException {
    PrintStream out = new PrintStream(name, StandardCharsets.UTF_8);
    Runnable once =
        () -> {
          try {
            write.run();
            out.println(System.currentTimeMillis() / 1e3);
          } catch (RuntimeException e) {
            System.err.println(name + ": " + e);
            out.println("error");
          }
        };
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(once, 0, 50, TimeUnit.MILLISECONDS);
  }
}
