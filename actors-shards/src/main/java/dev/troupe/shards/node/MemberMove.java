package dev.troupe.shards.node;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.GroupAdmin;
import dev.troupe.raft.RaftStatus;
import dev.troupe.raft.role.MovableMember;
import dev.troupe.shards.Shards;
import dev.troupe.shards.protocol.Hosting;
import dev.troupe.shards.protocol.ShardMessage;
import dev.troupe.shards.protocol.ShardMessage.Carried;
import dev.troupe.shards.protocol.ShardMessage.Hosted;
import dev.troupe.shards.protocol.ShardMessage.TakeOrder;
import dev.troupe.shards.router.GroupCalls;
import dev.troupe.shards.router.Groups;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Carries out the controller's order for a group, while this node leads it in one term. Raft copies
 * the state and changes the voters (§6). At any failure the actor stops, and whoever leads then
 * begins anew.
 *
 * <pre>
 * taking -&gt; changing -&gt; settling -&gt; recording
 * </pre>
 */
final class MemberMove {
  sealed interface Command {}

  private record Answered(ShardMessage answer) implements Command {}

  private record Changed(GroupAdmin.Reply reply) implements Command {}

  private record Status(RaftStatus status) implements Command {}

  private record Check() implements Command {}

  private final ActorContext<Command> context;
  private final Groups groups;
  private final MovableMember member;
  private final String group;
  private final long term;

  private MemberMove(
      ActorContext<Command> context, Groups groups, MovableMember member, String group, long term) {
    context.setLoggerName(MemberMove.class);
    this.context = context;
    this.groups = groups;
    this.member = member;
    this.group = group;
    this.term = term;
  }

  static Behavior<Command> create(Groups groups, MovableMember member, String group, long term) {
    return Behaviors.withTimers(
        timers -> {
          timers.startTimerWithFixedDelay(new Check(), groups.setup.settings().checkInterval());
          return Behaviors.setup(
              context -> new MemberMove(context, groups, member, group, term).taking());
        });
  }

  /** Through the controller's log, as what this node has heard may be an order that is over. */
  private Behavior<Command> taking() {
    return ask(new TakeOrder(group, term), this::changing);
  }

  private Behavior<Command> changing(Hosting hosting) {
    long order = hosting.groups().get(group).order();
    Map<String, String> voters = hosting.wanted(group);
    member.changeVoters(term, voters, context.messageAdapter(GroupAdmin.Reply.class, Changed::new));
    return Behaviors.receive(Command.class)
        .onMessage(
            Changed.class,
            told ->
                told.reply().equals(new GroupAdmin.Done(Configuration.of(voters)))
                    ? settling(order)
                    : Behaviors.stopped())
        .onMessage(Check.class, check -> isOver(order) ? Behaviors.stopped() : Behaviors.same())
        .build();
  }

  private boolean isOver(long order) {
    return groups.hosting().groups().get(group).order() > order
        || !groups.termOfLead(group).equals(Optional.of(term));
  }

  private Behavior<Command> settling(long order) {
    member.status(context.messageAdapter(RaftStatus.class, Status::new));
    return Behaviors.receive(Command.class)
        .onMessage(Status.class, own -> recording(order, own.status()))
        .onMessage(Check.class, check -> isOver(order) ? Behaviors.stopped() : Behaviors.same())
        .build();
  }

  private Behavior<Command> recording(long order, RaftStatus own) {
    context.getLog().info("the group {} is on {}", group, own.configuration().allVoters());
    return ask(new Carried(group, order, term, own.commit()), hosting -> Behaviors.stopped());
  }

  private Behavior<Command> ask(ShardMessage request, Function<Hosting, Behavior<Command>> next) {
    ActorRef<Command> self = context.getSelf();
    GroupCalls calls = new GroupCalls(groups, Runnable::run);
    calls.ask(Shards.CONTROLLER, request, answer -> self.tell(new Answered(answer)));
    return Behaviors.receive(Command.class)
        .onMessage(
            Answered.class,
            told ->
                told.answer() instanceof Hosted hosted
                    ? next.apply(hosted.hosting())
                    : Behaviors.stopped())
        .onMessage(Check.class, check -> Behaviors.same())
        .build();
  }
}
