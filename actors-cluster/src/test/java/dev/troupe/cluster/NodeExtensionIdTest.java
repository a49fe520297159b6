package dev.troupe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.util.concurrent.FutureTask;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class NodeExtensionIdTest {
  private record Started(String how) implements Extension {}

  @Test
  @Timeout(120)
  void aStartThatWaitsOnOneNodeIsNotTakenByAnotherOfTheSameName() {
    ActorSystem<Void> first = ActorSystem.create(Behaviors.empty(), "same");
    ActorSystem<Void> second = ActorSystem.create(Behaviors.empty(), "same");
    NodeExtensionId<Started> id = new NodeExtensionId<>(system -> new Started("usual"));
    Thread waiting = new Thread(new FutureTask<>(() -> id.start(first, own -> new Started("own"))));
    try {
      id.start(
          first,
          own -> {
            waiting.start();
            Await.until(() -> waiting.getState() == Thread.State.WAITING || !waiting.isAlive());
            assertThat(id.of(second).how()).isEqualTo("usual");
            throw new Looked();
          });
    } catch (Looked expected) {
      assertThat(id.of(second).how()).isEqualTo("usual");
    } finally {
      first.terminate();
      second.terminate();
    }
  }

  /** Ends the first start, which has served its purpose. */
  private static final class Looked extends RuntimeException {}
}
