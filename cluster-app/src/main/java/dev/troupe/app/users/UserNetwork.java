package dev.troupe.app.users;

import dev.troupe.app.users.UserProtocol.Inquire;
import dev.troupe.app.users.UserProtocol.NoGroup;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorRef;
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
          find(address, STARTED_LATER).thenAccept(started -> inquire(address, ask, started));
    } else {
      tell(address, message);
    }
  }

  private void inquire(String address, Inquire ask, Optional<ActorRef> started) {
    var unused =
        find(address, ACTOR)
            .thenAccept(
                upgraded -> {
                  if (upgraded.isPresent()) {
                    tell(address, ask);
                  } else if (started.isPresent()) {
                    answerFor(address, ask, started);
                  }
                });
  }

  /**
   * A node of an earlier release could not read the question. The first user needs all nodes, so
   * its cluster has none. A node that has just restarted lacks the actor too, hence the second
   * look.
   */
  private void answerFor(String address, Inquire ask, Optional<ActorRef> started) {
    var unused =
        find(address, STARTED_LATER)
            .thenAccept(
                now -> {
                  if (now.equals(started)) {
                    tell(ask.from(), new NoGroup(address, ask.inquiry(), true));
                  }
                });
  }

  private void tell(String address, UserProtocol message) {
    select(address, ACTOR).tell(message, ActorRef.noSender());
  }

  /** Without an executor Pekko's stages would start a thread for each step. */
  private CompletionStage<Optional<ActorRef>> find(String address, String actor) {
    return Patterns.ask(select(address, actor), new Identify(actor), LIMIT)
        .thenApplyAsync(
            answer -> ((ActorIdentity) answer).getActorRef(), system.executionContext());
  }

  private ActorSelection select(String address, String actor) {
    return system.classicSystem().actorSelection(address + "/system/" + actor);
  }
}
