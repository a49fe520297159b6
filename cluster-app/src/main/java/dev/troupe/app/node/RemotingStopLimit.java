package dev.troupe.app.node;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.LoggerFactory;

/**
 * An ActorSystem ends only after Artery has, and Pekko waits for that without a limit. Artery can
 * stall if other nodes quarantine this one while it ends, and the node would then never start its
 * next ActorSystem. So the actor that waits for Artery is stopped after a while; the sockets close
 * with the other system actors.
 */
final class RemotingStopLimit {
  /** Artery gives its last messages a few seconds. */
  static final Duration LIMIT = Duration.ofSeconds(15);

  static final String TERMINATOR = "remoting-terminator";

  private RemotingStopLimit() {}

  static void set(ActorSystem<?> system, Duration limit) {
    CoordinatedShutdown.get(system)
        .addTask(
            CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
            "limit-remoting-stop",
            () -> {
              system.scheduler().scheduleOnce(limit, () -> end(system), system.executionContext());
              return CompletableFuture.completedFuture(Done.done());
            });
  }

  private static void end(ActorSystem<?> system) {
    LoggerFactory.getLogger(RemotingStopLimit.class)
        .warn("the ActorSystem has not ended in time, and waits no longer for its remoting");
    system
        .classicSystem()
        .actorSelection("/system/" + TERMINATOR)
        .tell(PoisonPill.getInstance(), ActorRef.noSender());
  }
}
