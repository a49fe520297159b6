package dev.troupe.replicated;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * On a member's node, until the group uses the latest of its {@link Revisions}: tells the group
 * that this member has it. The leader's also looks whether all have it, since it knows who is a
 * member.
 *
 * <pre>
 * waiting -- a leader is known, or time has passed --&gt; asking
 * asking  -- the revision is in use -----------------&gt; ended
 * asking  -- any other answer, or none --------------&gt; waiting
 * </pre>
 */
final class RevisionAnnouncer {
  sealed interface Command {}

  record Look() implements Command {}

  private record Looked(boolean inUse) implements Command {}

  private final ActorContext<Command> context;
  private final ReplicatedGroup group;
  private CompletableFuture<GroupMessage> announced;

  private RevisionAnnouncer(ActorContext<Command> context, ReplicatedGroup group) {
    this.context = context;
    this.group = group;
  }

  static Behavior<Command> create(ReplicatedGroup group) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Look(), group.settings().checkInterval());
          return Behaviors.setup(context -> new RevisionAnnouncer(context, group).waiting());
        });
  }

  private Behavior<Command> waiting() {
    return Behaviors.receiveMessage(
        look -> group.leadership().leader().isPresent() ? asking() : Behaviors.same());
  }

  private Behavior<Command> asking() {
    if (announced == null || announced.isCompletedExceptionally()) {
      announced =
          group.revisions.announce(group.settings().self().orElseThrow()).toCompletableFuture();
    }
    context.pipeToSelf(
        announced.thenCompose(noted -> isInUse()),
        (inUse, failure) -> new Looked(failure == null && inUse));
    return Behaviors.receive(Command.class)
        .onMessage(Looked.class, looked -> looked.inUse() ? ended() : waiting())
        .onMessage(Look.class, look -> Behaviors.same())
        .build();
  }

  private CompletionStage<Boolean> isInUse() {
    return group
        .revisions
        .isInUse(group.settings().memberTimeout())
        .thenCompose(
            inUse -> {
              Set<String> members = group.membersIfLeader();
              return inUse || members.isEmpty()
                  ? CompletableFuture.completedFuture(inUse)
                  : group.revisions.useIfAllHave(members);
            });
  }

  /** Not stopped, as the group goes on telling it of new leaders. */
  private static Behavior<Command> ended() {
    return Behaviors.withTimers(
        timers -> {
          timers.cancelAll();
          return Behaviors.ignore();
        });
  }
}
