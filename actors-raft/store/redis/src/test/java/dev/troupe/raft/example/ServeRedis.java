package dev.troupe.raft.example;

import com.typesafe.config.Config;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.redis.RedisServer;
import dev.troupe.raft.redis.RedisSettings;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;

/** A store of one group with its Redis port, without a Pekko cluster. */
final class ServeRedis {
  private ServeRedis() {}

  static CompletionStage<Void> serve(
      ActorSystem<?> system,
      Map<String, String> members,
      Supplier<Optional<RaftStatus>> statusOfThisMember,
      Logger log) {
    KvUsage usage = new KvUsage(); // what this member holds
    GroupClient group =
        Raft.get(system).start(new GroupSpec("kv", "n1", members, () -> new KvStateMachine(usage)));
    Config config = system.settings().config();
    return RedisServer.bind(
            system,
            group,
            RedisSettings.of(config),
            KvSettings.of(config),
            usage,
            statusOfThisMember,
            () -> false,
            connection -> {},
            () -> KvCommand.REVISION) // all members run this version
        .thenAccept(server -> log.info("Redis protocol at port {}", server.port()));
  }
}
