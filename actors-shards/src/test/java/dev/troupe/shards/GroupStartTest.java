package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.RaftClock;
import dev.troupe.raft.kv.KvUsage;
import dev.troupe.shards.controller.ControllerState;
import dev.troupe.shards.router.Groups;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The starts of the groups of which a node hears, as after the loss of its disk. */
class GroupStartTest {
  private final CompletableFuture<String> startingThread = new CompletableFuture<>();
  private final ShardSetup failing =
      new ShardSetup(
          ShardSettings.of(ConfigFactory.load()),
          RaftClock.system(),
          new Random(1),
          new KvUsage(),
          Map.of(),
          (group, founders, machine) -> {
            startingThread.complete(Thread.currentThread().getName());
            throw new IllegalStateException("the test starts no member");
          });

  @Test
  void aReplayQueuesOneStartAndAFailedOneIsTriedAgain() {
    Queue<Runnable> starts = new ArrayDeque<>();
    Groups groups = new Groups(failing, starts::add);
    for (int entry = 0; entry < 100; entry++) {
      groups.hear(ControllerState.FIRST);
    }
    assertThat(starts).hasSize(1);

    assertThatIllegalStateException().isThrownBy(starts.remove()::run);
    groups.hear(ControllerState.FIRST);
    assertThat(starts).hasSize(1);
  }

  @Test
  void aStartTakesNoThreadOfTheActors() throws Exception {
    var local = ConfigFactory.parseString("pekko.actor.provider = local");
    ActorSystem<?> system =
        ActorSystem.create(Behaviors.empty(), "starts", ConfigFactory.load(local));
    try {
      ShardedStore.start(system, failing).known().hear(ControllerState.FIRST);
      assertThat(startingThread.get(30, TimeUnit.SECONDS)).contains("blocking-io-dispatcher");
    } finally {
      system.terminate();
      system.getWhenTerminated().toCompletableFuture().join();
    }
  }
}
