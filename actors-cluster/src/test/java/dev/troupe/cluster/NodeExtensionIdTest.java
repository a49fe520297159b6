package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class NodeExtensionIdTest {
  private record Started(String how) implements Extension {}

  @Test
  @Timeout(120)
  void nodesOfOneNameThatStartAtOnceKeepTheirOwnStarts() throws Exception {
    ActorSystem<Void> first = ActorSystem.create(Behaviors.empty(), "same");
    ActorSystem<Void> second = ActorSystem.create(Behaviors.empty(), "same");
    ExecutorService threads = Executors.newFixedThreadPool(2);
    CyclicBarrier together = new CyclicBarrier(2);
    try {
      for (int round = 0; round < 3000; round++) {
        NodeExtensionId<Started> id = new NodeExtensionId<>(system -> new Started("usual"));
        var both =
            threads.invokeAll(
                List.of(
                    start(id, first, "first", together), start(id, second, "second", together)));
        assertThat(both.get(0).get().how()).isEqualTo("first");
        assertThat(both.get(1).get().how()).isEqualTo("second");
      }
    } finally {
      threads.shutdownNow();
      first.terminate();
      second.terminate();
    }
  }

  private static Callable<Started> start(
      NodeExtensionId<Started> id, ActorSystem<?> system, String how, CyclicBarrier together) {
    return () -> {
      together.await();
      return id.start(system, own -> new Started(how));
    };
  }
}
