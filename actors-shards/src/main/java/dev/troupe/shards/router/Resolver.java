package dev.troupe.shards.router;

import dev.troupe.shards.InDoubt;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Abort;
import dev.troupe.shards.protocol.ShardMessage.Aborted;
import dev.troupe.shards.protocol.ShardMessage.Committed;
import dev.troupe.shards.protocol.ShardMessage.Forget;
import dev.troupe.shards.protocol.ShardMessage.Inquire;
import dev.troupe.shards.protocol.ShardMessage.ListUnfinished;
import dev.troupe.shards.protocol.ShardMessage.Unfinished;
import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Ends the overdue transactions of the groups that this node leads, whose router may be dead. A
 * participant never decides by itself: it asks the coordinator.
 */
public final class Resolver extends AbstractBehavior<Resolver.Command> {
  sealed interface Command {}

  private record Check() implements Command {}

  private record Answered(Runnable reaction) implements Command {}

  private final Groups groups;
  private final GroupCalls calls;
  private final Set<String> listing = new HashSet<>();
  private final Set<InDoubt> resolving = new HashSet<>();

  private Resolver(ActorContext<Command> context, Groups groups) {
    super(context);
    this.groups = groups;
    ActorRef<Command> self = context.getSelf();
    this.calls = new GroupCalls(groups, reaction -> self.tell(new Answered(reaction)));
  }

  public static Behavior<Command> create(Groups groups) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Check(), groups.setup.settings().checkInterval());
          return Behaviors.setup(context -> new Resolver(context, groups));
        });
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Check.class, check -> onCheck())
        .onMessage(Answered.class, this::onAnswered)
        .build();
  }

  private Behavior<Command> onCheck() {
    for (String group : groups.started()) {
      if (!group.equals(Shards.CONTROLLER) && groups.leads(group) && listing.add(group)) {
        calls.ask(group, new ListUnfinished(true), answer -> onListed(group, answer));
      }
    }
    return this;
  }

  private Behavior<Command> onAnswered(Answered answered) {
    answered.reaction().run();
    return this;
  }

  private void onListed(String group, ShardMessage answer) {
    listing.remove(group);
    if (answer instanceof Unfinished unfinished) {
      unfinished.all().stream().filter(resolving::add).forEach(this::inquire);
    }
  }

  private void inquire(InDoubt open) {
    String coordinator = open.committed() ? open.group() : open.waitsFor().get(0);
    calls.ask(coordinator, new Inquire(open.id()), answer -> onDecision(open, coordinator, answer));
  }

  private void onDecision(InDoubt open, String coordinator, ShardMessage answer) {
    Runnable done = () -> resolving.remove(open);
    if (answer instanceof Committed decision
        && (open.committed() || decision.changes().containsKey(open.group()))) {
      getContext()
          .getLog()
          .info("transaction {} is overdue at {}: committed", open.id(), open.group());
      Runnable forget = () -> calls.ask(coordinator, new Forget(open.id()), any -> done.run());
      calls.commit(open.id(), decision.changes(), forget, done);
    } else if (answer instanceof Committed || answer instanceof Aborted) {
      getContext()
          .getLog()
          .info("transaction {} is overdue at {}: released", open.id(), open.group());
      calls.ask(open.group(), new Abort(open.id()), any -> done.run());
    } else {
      done.run();
    }
  }
}
