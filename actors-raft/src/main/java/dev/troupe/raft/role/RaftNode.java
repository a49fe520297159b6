package dev.troupe.raft.role;

import dev.troupe.raft.RaftSettings;
import dev.troupe.raft.member.LogClock;
import dev.troupe.raft.member.Member;
import dev.troupe.raft.member.RaftStorage;
import dev.troupe.raft.protocol.MemberProtocol.Command;
import dev.troupe.raft.protocol.MemberProtocol.StorageFailed;
import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.setup.RaftSetup;
import dev.troupe.raft.transport.HeartbeatHub;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * One member of a group: recovers what it had promised, and then becomes {@link Follower}, {@link
 * PreCandidate}, {@link Candidate} and {@link Leader} (Figure 4), or {@link Learner}. The rules
 * decide ({@code ElectionRules}, {@code ReplicationRules}, {@code SnapshotRules}, {@code
 * MembershipRules}); the roles carry out.
 */
public final class RaftNode {

  private static final int STASH = 4096;

  private RaftNode() {}

  /** A member, to be supervised with a back-off by whoever starts it. */
  public static Behavior<Command> create(RaftSetup setup) {
    LogClock clock = new LogClock(setup.clock()); // outlives a failure of the disk
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers ->
                    Behaviors.withStash(
                        STASH, stash -> recover(setup, clock, context, timers, stash))));
  }

  private static Behavior<Command> recover(
      RaftSetup setup,
      LogClock clock,
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      StashBuffer<Command> stash) {
    Parent life = Parent.of(context.getSelf());
    org.apache.pekko.actor.ActorRef storage =
        Adapter.actorOf(
            context,
            RaftStorage.props(life, setup.persistenceId(), setup.settings().storage())
                .withDispatcher(RaftSettings.DISPATCHER),
            "storage");
    Adapter.watch(context, storage);
    return Behaviors.receive(Command.class)
        .onMessage(
            Parent.OfLife.class,
            message -> {
              if (life.isFor(message) && message.message() instanceof RaftStorage.Recovered done) {
                Member member =
                    new Member(setup, context, timers, life, storage, done.state(), clock);
                return stash.unstashAll(Following.of(member, Optional.empty()));
              }
              return Behaviors.same(); // something that a former life waited for
            })
        .onMessage(
            RaftMessage.class, // as if it had not arrived: whoever sent it tries again
            lost -> Behaviors.same())
        .onMessage(HeartbeatHub.Bundled.class, lost -> Behaviors.same())
        .onAnyMessage(
            other -> {
              if (!stash.isFull()) {
                stash.stash(other);
              }
              return Behaviors.same();
            })
        .onSignal(
            Terminated.class,
            gone -> {
              throw new StorageFailed(setup.self());
            })
        .build();
  }
}
