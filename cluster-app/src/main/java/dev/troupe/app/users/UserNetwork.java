package dev.troupe.app.users;

import dev.troupe.app.users.UserProtocol.Inquire;
import dev.troupe.app.users.UserProtocol.NoGroup;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/** Reaches the nodes' actors over Pekko's remoting, so also before the cluster has formed. */
record UserNetwork(ActorSystem<?> system) {
  static final String ACTOR = "node-users";

  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** All releases have this actor, and a node starts it after the one for the users. */
  private static final String STARTED_LATER = "raft-watcher";

  void send(String address, UserProtocol message) {
    if (message instanceof Inquire ask) {
      var unused =
          has(address, STARTED_LATER).thenAccept(started -> inquire(address, ask, started));
    } else {
      tell(address, message);
    }
  }

  /**
   * Answers for a node of an earlier release, which could not read the question. The first user
   * needs all nodes, so its cluster has none.
   */
  private void inquire(String address, Inquire ask, boolean started) {
    var unused =
        has(address, ACTOR)
            .thenAccept(
                upgraded -> {
                  if (upgraded) {
                    tell(address, ask);
                  } else if (started) {
                    tell(ask.from(), new NoGroup(address, ask.inquiry(), true));
                  }
                });
  }

  private void tell(String address, UserProtocol message) {
    select(address, ACTOR).tell(message, org.apache.pekko.actor.ActorRef.noSender());
  }

  /** Without an executor Pekko's stages would start a thread for each step. */
  private CompletionStage<Boolean> has(String address, String actor) {
    return Patterns.ask(select(address, actor), new Identify(actor), LIMIT)
        .thenApplyAsync(
            answer -> ((ActorIdentity) answer).getActorRef().isPresent(),
            system.executionContext());
  }

  private ActorSelection select(String address, String actor) {
    return system.classicSystem().actorSelection(address + "/system/" + actor);
  }
}
