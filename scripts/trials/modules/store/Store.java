package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import dev.troupe.raft.GroupClient;
import dev.troupe.raft.GroupSpec;
import dev.troupe.raft.Raft;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvSettings;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.raft.redis.RedisServer;
import dev.troupe.raft.redis.RedisSettings;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Serves a store of one member, and runs a script on it. */
public final class Store {
  private static final String COMMANDS =
      "SET seat ada\r\nEVAL \"return redis.call('GET', KEYS[1])\" 1 seat\r\nQUIT\r\n";

  private Store() {}

  public static void main(String[] arguments) throws Exception {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "app");
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), serve(system))) {
      client.getOutputStream().write(COMMANDS.getBytes(UTF_8));
      String replies = new String(client.getInputStream().readAllBytes(), UTF_8);
      System.out.println(replies.equals("+OK\r\n$3\r\nada\r\n+OK\r\n") ? "passed" : replies);
    } finally {
      system.terminate();
    }
  }

  private static int serve(ActorSystem<?> system) {
    Raft raft = Raft.get(system);
    KvUsage usage = new KvUsage();
    Map<String, String> members = Map.of("n1", system.address().toString());
    GroupClient group =
        raft.start(new GroupSpec("kv", "n1", members, () -> new KvStateMachine(usage)));
    raft.whenServing("kv", Duration.ofMinutes(1)).toCompletableFuture().join();
    Config config = system.settings().config();
    return RedisServer.bind(
            system,
            group,
            RedisSettings.of(config),
            KvSettings.of(config),
            usage,
            Optional::empty,
            () -> false,
            connection -> {},
            () -> KvCommand.REVISION)
        .toCompletableFuture()
        .join()
        .port();
  }
}
