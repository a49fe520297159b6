package dev.troupe.app.users;

import dev.troupe.app.users.UserProtocol.Stored;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.EventRejectedException;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * Keeps a node's copy of the list in its own journal. It is an actor of its own, so that a removal
 * holds at the ports even while the disk fails.
 */
final class UserJournal extends EventSourcedBehavior<UserCopy, UserCopy, UserCopy> {
  private static final int EVENTS_PER_SNAPSHOT = 10;
  private static final BackoffSupervisorStrategy BACKOFF =
      SupervisorStrategy.restartWithBackoff(Duration.ofSeconds(1), Duration.ofSeconds(10), 0);

  private final UserSetup setup;
  private final ActorRef<UserProtocol> parent;

  private UserJournal(UserSetup setup, ActorRef<UserProtocol> parent) {
    super(PersistenceId.ofUniqueId("node-users"), BACKOFF);
    this.setup = setup;
    this.parent = parent;
  }

  static Behavior<UserCopy> create(UserSetup setup, ActorRef<UserProtocol> parent) {
    return Behaviors.supervise(new UserJournal(setup, parent))
        .onFailure(EventRejectedException.class, BACKOFF);
  }

  @Override
  public String journalPluginId() {
    return setup.journalPlugin();
  }

  @Override
  public String snapshotPluginId() {
    return setup.snapshotPlugin();
  }

  @Override
  public UserCopy emptyState() {
    return UserCopy.UNKNOWN;
  }

  @Override
  public CommandHandler<UserCopy, UserCopy, UserCopy> commandHandler() {
    return (stored, next) ->
        next.equals(stored) ? Effect().none() : Effect().persist(next).thenRun(this::report);
  }

  @Override
  public EventHandler<UserCopy, UserCopy> eventHandler() {
    return (stored, next) -> next;
  }

  @Override
  public SignalHandler<UserCopy> signalHandler() {
    return newSignalHandlerBuilder().onSignal(RecoveryCompleted.instance(), this::report).build();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(EVENTS_PER_SNAPSHOT, 1).withDeleteEventsOnSnapshot();
  }

  private void report(UserCopy stored) {
    parent.tell(new Stored(stored));
  }
}
