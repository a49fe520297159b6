package dev.troupe.raft;

import dev.troupe.raft.apply.StopsForGood;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.role.RaftNode;
import dev.troupe.raft.setup.RaftSetup;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Sees why members fail. Their supervisor restarts them after any exception, and the group gets
 * over that as over a crash. So a broken assertion would show only in a run that has further luck.
 */
final class FailureWatch {

  private Optional<String> violation = Optional.empty();

  /** The first failure that neither a disk nor a state machine has caused. */
  Optional<String> violation() {
    return violation;
  }

  /**
   * As {@link Raft#supervised}, with this watch between the member and its supervisor. That logs
   * nothing: a failure is an injected fault, or fails the run.
   */
  Behavior<MemberProtocol.Command> supervised(RaftSetup setup, RaftSettings settings) {
    return Behaviors.supervise(
            Behaviors.intercept(() -> new Interceptor(setup.self()), RaftNode.create(setup)))
        .onFailure(
            Exception.class,
            SupervisorStrategy.restartWithBackoff(
                    settings.storage().minBackoff(), settings.storage().maxBackoff(), 0.0)
                .withLoggingEnabled(false));
  }

  private void failed(String who, Throwable failure) {
    if (violation.isEmpty() && !isExcused(failure)) {
      violation = Optional.of(who + " failed with " + failure);
    }
  }

  private static boolean isExcused(Throwable failure) {
    return failure instanceof MemberProtocol.StorageFailed
        || failure instanceof IOException
        || failure instanceof StopsForGood
        || (failure.getCause() != null && isExcused(failure.getCause()));
  }

  private final class Interceptor
      extends BehaviorInterceptor<MemberProtocol.Command, MemberProtocol.Command> {
    private final String member;

    Interceptor(String member) {
      super(MemberProtocol.Command.class);
      this.member = member;
    }

    @Override
    public Behavior<MemberProtocol.Command> aroundReceive(
        TypedActorContext<MemberProtocol.Command> context,
        MemberProtocol.Command message,
        ReceiveTarget<MemberProtocol.Command> target) {
      return watched(() -> target.apply(context, message));
    }

    @Override
    public Behavior<MemberProtocol.Command> aroundSignal(
        TypedActorContext<MemberProtocol.Command> context,
        Signal signal,
        SignalTarget<MemberProtocol.Command> target) {
      if (signal instanceof ChildFailed child) { // the member takes any such end for its disk's
        failed("the " + child.getRef().path().name() + " of " + member, child.getCause());
      }
      return watched(() -> target.apply(context, signal));
    }

    private Behavior<MemberProtocol.Command> watched(
        Supplier<Behavior<MemberProtocol.Command>> step) {
      try {
        return step.get();
      } catch (RuntimeException failure) {
        failed(member, failure);
        throw failure;
      }
    }
  }
}
