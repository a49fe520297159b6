package dev.troupe.tx;

import dev.troupe.net.ResendBackoff;
import dev.troupe.net.StashGuard;
import dev.troupe.tx.EntityLock.Work;
import dev.troupe.tx.TxEvent.Confirmed;
import dev.troupe.tx.TxEvent.EntityPrepared;
import dev.troupe.tx.TxEvent.Finished;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxMessage.Abort;
import dev.troupe.tx.TxMessage.Aborted;
import dev.troupe.tx.TxMessage.Ack;
import dev.troupe.tx.TxMessage.Cancel;
import dev.troupe.tx.TxMessage.Change;
import dev.troupe.tx.TxMessage.Commit;
import dev.troupe.tx.TxMessage.CommitAlone;
import dev.troupe.tx.TxMessage.Done;
import dev.troupe.tx.TxMessage.Inquire;
import dev.troupe.tx.TxMessage.No;
import dev.troupe.tx.TxMessage.Prepare;
import dev.troupe.tx.TxMessage.Refused;
import dev.troupe.tx.TxMessage.Yes;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/**
 * One incarnation of an entity that takes part in transactions (§12.3, §12.4).
 *
 * <pre>
 * Free -Change-&gt; Working -Prepare-&gt; in doubt -Commit or Abort-&gt; Free
 *                   '-a conflict, its time limit, a passivation-&gt; Free, and nothing is written
 * </pre>
 *
 * <p>During a split two incarnations may run, and the journal takes the writes of one. So each
 * answer on which others rely follows a write: the incarnation that has missed an event fails at
 * it, and the next one recovers that event.
 */
final class EntityParticipant extends EventSourcedBehavior<SiteCommand, TxEvent, EntityState> {
  /** A recovery reads so many events, half of which have a whole state. */
  private static final int MOST_EVENTS = 32;

  private enum Tick implements SiteCommand {
    INSTANCE
  }

  private final TimerScheduler<SiteCommand> timers;
  private final TxSetup setup;
  private final Site self;
  private final EntityLock lock;
  private final ResendBackoff inquiries = new ResendBackoff();
  private final StashGuard<SiteCommand> stash;

  /** Those whose decision this incarnation has answered after a write. */
  private final Ended settled = new Ended(EntityLock.KEPT_ENDED);

  private EntityParticipant(
      StashGuard<SiteCommand> stash,
      TimerScheduler<SiteCommand> timers,
      TxSetup setup,
      Site self,
      Entities<?, ?> rules) {
    super(PersistenceId.of(Site.actor(self.name()), self.hosts().get(0).host()));
    this.stash = stash;
    this.timers = timers;
    this.setup = setup;
    this.self = self;
    this.lock = new EntityLock(setup, self, rules);
  }

  /** It stops when a write or its recovery fails; the next message starts it again. */
  static Behavior<SiteCommand> create(TxSetup setup, Site self, Entities<?, ?> rules) {
    return Behaviors.setup(
        context -> {
          StashGuard<SiteCommand> stash = new StashGuard<>(context, SiteCommand.class);
          return stash.around(
              Behaviors.withTimers(
                  timers -> new EntityParticipant(stash, timers, setup, self, rules)));
        });
  }

  @Override
  public CommandHandler<SiteCommand, TxEvent, EntityState> commandHandler() {
    CommandHandler<SiteCommand, TxEvent, EntityState> handlers = handlers();
    return (state, command) -> {
      stash.release(command);
      return handlers.apply(state, command);
    };
  }

  private CommandHandler<SiteCommand, TxEvent, EntityState> handlers() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Change.class, this::onChange)
        .onCommand(Cancel.class, this::onCancel)
        .onCommand(CommitAlone.class, this::onValidate)
        .onCommand(Prepare.class, this::onPrepare)
        .onCommand(Commit.class, this::onCommit)
        .onCommand(Abort.class, this::onAbort)
        .onCommand(Tick.class, (state, tick) -> onTick(state))
        .onAnyCommand(() -> Effect().unhandled());
  }

  private Effect<TxEvent, EntityState> onChange(EntityState state, Change ask) {
    if (!state.hasPrepared(ask.id())) {
      lock.onChange(ask);
    }
    return goOn();
  }

  private Effect<TxEvent, EntityState> onCancel(Cancel cancel) {
    lock.abort(cancel.id(), new Refused(Reason.CONFLICT, cancel.why()));
    return goOn();
  }

  /** A client whose transaction writes nothing asks whether what it has read still holds. */
  private Effect<TxEvent, EntityState> onValidate(CommitAlone ask) {
    if (lock.validate(ask.id(), ask.branch().ticket()).isEmpty()) {
      lock.reply(ask.caller(), lock.whyEnded(ask.id()));
      return goOn();
    }
    return write(new Confirmed(), () -> lock.reply(ask.caller(), new Done()));
  }

  private Effect<TxEvent, EntityState> onPrepare(EntityState state, Prepare ask) {
    TxId id = ask.id();
    if (state.hasPrepared(id)) {
      tell(yes(id, false));
      return goOn();
    }
    Optional<Work> work = lock.validate(id, ask.branch().ticket());
    if (work.isEmpty()) {
      tell(new No(id, self.id(), lock.whyEnded(id)));
      return goOn();
    }
    Optional<Payload> next = work.get().next();
    TxEvent vote = next.isEmpty() ? new Confirmed() : new EntityPrepared(id, next.get());
    return write(vote, () -> tell(yes(id, next.isEmpty())));
  }

  private Yes yes(TxId id, boolean readOnly) {
    return new Yes(id, self.id(), readOnly, XaSession.NO_RECEIPT);
  }

  private Effect<TxEvent, EntityState> onCommit(EntityState state, Commit commit) {
    return onDecision(state, commit.id(), true, new Ack(commit.id(), self.id(), false));
  }

  private Effect<TxEvent, EntityState> onAbort(EntityState state, Abort abort) {
    return onDecision(state, abort.id(), false, new Aborted(abort.id(), self.id()));
  }

  /** The coordinator forgets after this answer, so no other incarnation may have the vote. */
  private Effect<TxEvent, EntityState> onDecision(
      EntityState state, TxId id, boolean commit, TxMessage answer) {
    lock.abort(id, Ended.IN_ORDER);
    if (settled.has(id) && !state.hasPrepared(id)) {
      tell(answer);
      return goOn();
    }
    return write(
        state.hasPrepared(id) ? new Finished(id, commit, false) : new Confirmed(),
        () -> {
          settled.add(id, Ended.IN_ORDER);
          tell(answer);
        });
  }

  private Effect<TxEvent, EntityState> onTick(EntityState state) {
    lock.tick();
    if (state.isInDoubt() && inquiries.tick(state.vote().id())) {
      tell(new Inquire(state.vote().id(), self));
    }
    return goOn();
  }

  private Effect<TxEvent, EntityState> write(TxEvent event, Runnable then) {
    return Effect().persist(event).thenRun(then::run).thenRun(this::serveNext);
  }

  private Effect<TxEvent, EntityState> goOn() {
    return Effect().none().thenRun(this::serveNext);
  }

  /** An entity without a transaction has no timer. */
  private void serveNext(EntityState state) {
    lock.wake(state);
    if (lock.isIdle() && !state.isInDoubt()) {
      timers.cancel(Tick.INSTANCE);
    } else if (!timers.isTimerActive(Tick.INSTANCE)) {
      timers.startSingleTimer(Tick.INSTANCE, setup.settings().resendInterval());
    }
  }

  private void tell(TxMessage message) {
    setup.coordinator().send(setup.network(), message);
  }

  @Override
  public EntityState emptyState() {
    return EntityState.EMPTY;
  }

  @Override
  public EventHandler<EntityState, TxEvent> eventHandler() {
    return EntityState::after;
  }

  @Override
  public Optional<Integer> stashCapacity() {
    return StashGuard.CAPACITY;
  }

  @Override
  public String journalPluginId() {
    return setup.settings().journalPlugin();
  }

  @Override
  public String snapshotPluginId() {
    return setup.settings().snapshotPlugin();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(
            Math.min(setup.settings().snapshotEvents(), MOST_EVENTS), 2)
        .withDeleteEventsOnSnapshot();
  }
}
