package dev.troupe.app.users;

import dev.troupe.app.users.UserReplica.Copy;
import dev.troupe.app.users.UserReplica.Exchange;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.pattern.Patterns;

/** Asks the nodes' replicas by address, so also before Pekko's cluster has formed. */
record Replicas(ActorSystem<?> system) {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** All releases have this actor, and a node starts it after the replica. */
  private static final String STARTED_LATER = "raft-watcher";

  /** The first user needs all nodes, so a cluster with such a node has none. */
  private static final Copy OF_EARLIER_RELEASE = new Copy("", true, "is not upgraded yet");

  ActorRef<UserReplica.Command> at(String address) {
    return ActorRefResolver.get(system).resolveActorRef(address + "/system/" + UserReplica.NAME);
  }

  /** Sends nothing that an earlier release cannot read. */
  CompletionStage<Copy> read(String address) {
    return has(address, STARTED_LATER)
        .thenCompose(
            started ->
                has(address, UserReplica.NAME)
                    .thenCompose(
                        found -> {
                          if (found) {
                            return exchange(address, Copy.NOTHING, false);
                          }
                          return started
                              ? CompletableFuture.completedFuture(OF_EARLIER_RELEASE)
                              : CompletableFuture.failedFuture(
                                  new TimeoutException(address + " is starting"));
                        }));
  }

  CompletionStage<Copy> exchange(String address, Copy copy, boolean beforeFirstUser) {
    return AskPattern.<UserReplica.Command, Copy>ask(
            at(address),
            replyTo -> new Exchange(copy, beforeFirstUser, replyTo),
            LIMIT,
            system.scheduler())
        .thenApplyAsync(answer -> answer, system.executionContext());
  }

  /** Without an executor Pekko's stages would start a thread for each step. */
  private CompletionStage<Boolean> has(String address, String actor) {
    return Patterns.ask(
            system.classicSystem().actorSelection(address + "/system/" + actor),
            new Identify(actor),
            LIMIT)
        .thenApplyAsync(
            answer -> ((ActorIdentity) answer).getActorRef().isPresent(),
            system.executionContext());
  }
}
