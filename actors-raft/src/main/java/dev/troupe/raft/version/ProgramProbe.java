package dev.troupe.raft.version;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;

/**
 * Finds out which program another node runs, by the actors that it has. Pekko answers for them, so
 * an older program gets no message that it cannot read.
 *
 * @param tooOld each says whether a node that lacks a cluster version is older than 0.5
 */
record ProgramProbe(
    ActorSystem<?> system, List<Function<String, CompletionStage<Boolean>>> tooOld) {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  enum Program {
    /** It is silent. */
    UNKNOWN,
    /** It has not started Troupe, and may never. */
    NONE,
    WITH_VERSION,
    OLDER,
    TOO_OLD
  }

  CompletionStage<Program> of(String node) {
    return has(node, VersionExchange.NAME)
        .thenCompose(has -> has ? completedFuture(Program.WITH_VERSION) : withoutVersion(node))
        .exceptionally(silent -> Program.UNKNOWN);
  }

  /** A node that is starting has its version before the other actors, hence the second look. */
  private CompletionStage<Program> withoutVersion(String node) {
    return has(node, "raft-heartbeats")
        .thenCompose(
            raft ->
                (raft ? completedFuture(true) : has(node, "cluster-directory"))
                    .thenCompose(
                        troupe -> troupe ? ofTroupe(node, raft) : completedFuture(Program.NONE)));
  }

  private CompletionStage<Program> ofTroupe(String node, boolean raft) {
    return has(node, VersionExchange.NAME)
        .thenCompose(has -> has ? completedFuture(Program.WITH_VERSION) : ofOlder(node, raft));
  }

  /** Raft has had its shared beat since 0.4. */
  private CompletionStage<Program> ofOlder(String node, boolean raft) {
    CompletionStage<Boolean> any = has(node, "shared-raft-beat").thenApply(has -> raft && !has);
    for (var check : tooOld) {
      any = any.thenCombine(check.apply(node), Boolean::logicalOr);
    }
    return any.thenApply(is -> is ? Program.TOO_OLD : Program.OLDER);
  }

  private CompletionStage<Boolean> has(String node, String actor) {
    var there = system.classicSystem().actorSelection(node + "/system/" + actor);
    return Patterns.ask(there, new Identify(actor), LIMIT)
        .thenApplyAsync(
            answer -> ((ActorIdentity) answer).getActorRef().isPresent(),
            system.executionContext());
  }
}
