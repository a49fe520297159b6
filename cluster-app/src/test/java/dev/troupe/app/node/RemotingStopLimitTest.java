package dev.troupe.app.node;

import static dev.troupe.testing.TimeFactor.dilated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.SystemGuardian;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

class RemotingStopLimitTest {
  private static final Duration TIMEOUT = dilated(Duration.ofSeconds(60));

  @Test
  void anActorSystemEndsThoughItsRemotingNeverReportsItsEnd() {
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "stalled");
    var silent =
        system.systemActorOf(Behaviors.ignore(), RemotingStopLimit.TERMINATOR, Props.empty());
    ((ExtendedActorSystem) system.classicSystem())
        .systemGuardian()
        .tell(SystemGuardian.RegisterTerminationHook$.MODULE$, Adapter.toClassic(silent));
    Duration limit = Duration.ofSeconds(1);
    RemotingStopLimit.set(system, limit);

    long start = System.nanoTime();
    system.terminate();
    assertThat(system.getWhenTerminated()).succeedsWithin(TIMEOUT);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(limit.dividedBy(2));
  }

  @Test
  void pekkosRemotingHasAnActorOfThatName() {
    String remote =
        """
        pekko.actor.provider = remote
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
        """;
    ActorSystem<Void> system =
        ActorSystem.create(Behaviors.empty(), "remote", ConfigFactory.parseString(remote));
    try {
      var found = system.classicSystem().actorSelection("/system/" + RemotingStopLimit.TERMINATOR);
      assertThat(found.resolveOne(TIMEOUT)).succeedsWithin(TIMEOUT);
    } finally {
      system.terminate();
    }
  }
}
