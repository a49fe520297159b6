package dev.troupe.raft.redis;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.net.users.Users;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvSettings;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A server in front of a {@link FakeGroup}, on a free port. */
final class Redis implements AutoCloseable {

  final FakeGroup group;
  final Front front;
  final RedisServer.Bound server;

  final Users users = new Users();

  private Redis(Config config, FakeGroup group) {
    this.group = group;
    RaftStatus status =
        new RaftStatus(
            "fake",
            "n1",
            RaftStatus.RoleName.LEADER,
            3,
            Optional.of("n1"),
            10,
            9,
            11,
            5,
            Configuration.of(Map.of("n1", "n1")),
            new RaftStatus.OnDisk(0, 0, 0),
            new RaftStatus.Elections(0, 0),
            Optional.empty());
    RedisSettings settings = RedisSettings.of(config);
    front =
        new Front(
            group,
            settings,
            KvSettings.of(config),
            group.usage,
            () -> Optional.of(status),
            () -> false);
    try {
      server =
          RedisServer.bind(
                  front, config, users, () -> RedisServer.ownLoops(settings), connection -> {})
              .toCompletableFuture()
              .get(10, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError("cannot listen", e);
    }
  }

  /**
   * With these settings, one in each line, over the defaults, but with more time for slow machines.
   */
  static Redis start(String... settings) {
    return new Redis(
        config("troupe.redis.request-timeout = 5 s", String.join("\n", settings)), new FakeGroup());
  }

  /** A further server in front of the same group, which ends with either. */
  Redis otherNode() {
    return new Redis(config(), group);
  }

  static Config config(String... settings) {
    return ConfigFactory.parseString(String.join("\n", settings))
        .withFallback(ConfigFactory.parseString("troupe.redis.port = 0"))
        .withFallback(ConfigFactory.parseResources("troupe-redis.conf"))
        .withFallback(ConfigFactory.parseResources("troupe-kv.conf"))
        .resolve();
  }

  int openSlotsPort() {
    return server.openSlotsPort(0).toCompletableFuture().join();
  }

  RawClient connect() {
    return new RawClient(server.port());
  }

  @Override
  public void close() {
    try {
      server.close(Duration.ZERO).toCompletableFuture().get(10, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new AssertionError("does not close", e);
    } finally {
      group.close();
    }
  }
}
