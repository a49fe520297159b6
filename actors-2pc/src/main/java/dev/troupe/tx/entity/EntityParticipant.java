package dev.troupe.tx.entity;

import dev.troupe.net.StashGuard;
import dev.troupe.replicated.index.Annex;
import dev.troupe.replicated.index.Generation;
import dev.troupe.tx.Entities;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.entity.EntityLock.Work;
import dev.troupe.tx.protocol.EntityContent;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxEvent.Confirmed;
import dev.troupe.tx.protocol.TxEvent.EntityPrepared;
import dev.troupe.tx.protocol.TxEvent.EntityVoted;
import dev.troupe.tx.protocol.TxEvent.Finished;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Abort;
import dev.troupe.tx.protocol.TxMessage.Aborted;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Cancel;
import dev.troupe.tx.protocol.TxMessage.Change;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.CommitAlone;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Inquire;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.site.AnnexAdapter;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.site.Indexes;
import dev.troupe.tx.xa.XaSession;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.persistence.typed.EventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * One incarnation of an entity that takes part in transactions (§12.3, §12.4).
 *
 * <pre>
 * Free -Change-&gt; Working -Prepare-&gt; in doubt -Commit or Abort-&gt; Free
 *                   '-a conflict, its time limit, a passivation-&gt; Free, and nothing is written
 * </pre>
 *
 * <p>During a split two incarnations may run, and the journal takes the writes of one. So each
 * answer on which others rely follows a write, or a read of where the stream stands. The
 * incarnation that has missed an event stops at it, and the next one recovers that event.
 */
public final class EntityParticipant
    extends EventSourcedBehavior<SiteCommand, TxEvent, EntityState> {
  /** Without annexes a recovery reads so many events, half of which have a whole state. */
  private static final int MAX_EVENTS = 32;

  /** The coordinator repeats each decision to an entity by itself, so an inquiry can wait. */
  private static final int INQUIRY_TICKS = 8;

  /** For a look at the stream that serves no one transaction. */
  private static final TxId NOBODY = new TxId(0, 0, 0);

  private enum Tick implements SiteCommand {
    INSTANCE
  }

  /** Where the stream has stood at a moment after this incarnation had so many events. */
  private record Found(TxId id, long sequence, Generation stream, Predicate<Generation> then)
      implements SiteCommand {}

  private final ActorContext<SiteCommand> context;
  private final TimerScheduler<SiteCommand> timers;
  private final TxSetup setup;
  private final Site self;
  private final EntityLock lock;

  private final StashGuard<SiteCommand> stash;

  /** Those whose decision this incarnation has answered after a write. */
  private final Ended settled = new Ended(EntityLock.KEPT_ENDED);

  private final Indexes indexes;
  private final AnnexAdapter annexes = new AnnexAdapter();

  /** Whether its writes have annexes. An incarnation keeps to one form. */
  private final boolean isIndexed;

  /** The transactions for which it is reading where the stream stands. */
  private final Set<TxId> checking = new HashSet<>();

  /** The number of the last event that it has replayed or is writing. */
  private long sequence;

  /** The generation that a stream without events had before its lock was last given. */
  private long ofEmpty;

  private boolean isRecovered;
  private int ticksInDoubt;

  private EntityParticipant(
      ActorContext<SiteCommand> context,
      StashGuard<SiteCommand> stash,
      TimerScheduler<SiteCommand> timers,
      TxSetup setup,
      Site self,
      Entities<?, ?> rules) {
    super(PersistenceId.of(Site.actor(self.name()), self.key()));
    this.context = context;
    this.indexes = rules.indexes();
    this.isIndexed = indexes.areReady();
    this.stash = stash;
    this.timers = timers;
    this.setup = setup;
    this.self = self;
    this.lock = new EntityLock(setup, self, rules);
  }

  /** It stops when a write or its recovery fails; the next message starts it again. */
  public static Behavior<SiteCommand> create(TxSetup setup, Site self, Entities<?, ?> rules) {
    return Behaviors.setup(
        context -> {
          StashGuard<SiteCommand> stash = new StashGuard<>(context, SiteCommand.class);
          return stash.around(
              Behaviors.withTimers(
                  timers -> new EntityParticipant(context, stash, timers, setup, self, rules)));
        });
  }

  @Override
  public CommandHandler<SiteCommand, TxEvent, EntityState> commandHandler() {
    CommandHandler<SiteCommand, TxEvent, EntityState> handlers = handlers();
    return (state, command) -> {
      stash.release(command);
      if (!isIndexed && indexes.areReady()) {
        return Effect().stop();
      }
      return isIndexed || doesWithoutIndexes(state, command)
          ? handlers.apply(state, command)
          : Effect().none();
    };
  }

  /** If not, this member is about to learn the cluster's version, and the sender repeats. */
  private boolean doesWithoutIndexes(EntityState state, SiteCommand command) {
    return indexes.areKnownToLack()
        && !state.isIndexed()
        && !(command instanceof Change ask && ask.order() != null);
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
        .onCommand(Found.class, this::onFound)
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
    if (checking.contains(ask.id())) {
      return goOn();
    } else if (lock.validate(ask.id(), ask.branch().ticket()).isEmpty()) {
      lock.reply(ask.caller(), lock.whyEnded(ask.id()));
      return goOn();
    }
    return confirm(ask.id(), true, () -> lock.reply(ask.caller(), new Done()));
  }

  private Effect<TxEvent, EntityState> onPrepare(EntityState state, Prepare ask) {
    TxId id = ask.id();
    if (state.hasPrepared(id)) {
      tell(yes(id, false));
      return goOn();
    } else if (checking.contains(id)) {
      return goOn();
    }
    Optional<Work> work = lock.validate(id, ask.branch().ticket());
    if (work.isEmpty()) {
      tell(new No(id, self.id(), lock.whyEnded(id)));
      return goOn();
    } else if (work.get().next().isEmpty()) {
      return confirm(id, true, () -> tell(yes(id, true)));
    }
    EntityContent next = work.get().next().get();
    if (!isIndexed) {
      return write(new EntityPrepared(id, next.state()), () -> tell(yes(id, false)));
    }
    EntityVoted vote =
        new EntityVoted(id, sequence == 0 ? ofEmpty : state.generation(), sequence + 1, next);
    annexes.attach(EntityIndexRules.ofVote(state, vote));
    return write(vote, () -> tell(yes(id, false)));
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
    Runnable then =
        () -> {
          settled.add(id, Ended.IN_ORDER);
          tell(answer);
        };
    if (!state.hasPrepared(id)) {
      return checking.contains(id) ? goOn() : confirm(id, false, then);
    }
    Annex annex =
        state.pending() == null ? null : EntityIndexRules.ofDecision(self, state, commit, indexes);
    annexes.attach(annex);
    Finished end = new Finished(id, commit, false);
    // The next stream counts from 1 again, which only a new incarnation can do.
    return annex != null && annex.stream().label() == null
        ? Effect().persist(end).thenRun(then::run).thenStop()
        : write(end, then);
  }

  /**
   * Goes on only if no other incarnation has written.
   *
   * @param ofRead whether it matters that an empty stream has been empty since the lock was given
   */
  private Effect<TxEvent, EntityState> confirm(TxId id, boolean ofRead, Runnable then) {
    if (!isIndexed) {
      return write(new Confirmed(), then);
    }
    long seen = ofEmpty;
    check(
        id,
        stream -> {
          boolean holds = !ofRead || stream.highest() > 0 || stream.number() == seen;
          if (holds) {
            then.run();
          }
          return holds;
        });
    return goOn();
  }

  /** The incarnation stops if it is outdated, or if the function says false. */
  private void check(TxId id, Predicate<Generation> then) {
    long before = sequence;
    checking.add(id);
    context.pipeToSelf(
        indexes.group().generation(persistenceId().id()),
        (stream, failure) -> new Found(id, before, stream, then));
  }

  /** Its own writes may have come between the question and the answer. */
  private Effect<TxEvent, EntityState> onFound(EntityState state, Found found) {
    checking.remove(found.id());
    Generation stream = found.stream();
    boolean isCurrent =
        stream != null
            && stream.highest() >= found.sequence()
            && stream.highest() <= sequence
            && (stream.highest() == 0 || stream.number() == state.generation());
    return isCurrent && found.then().test(stream) ? goOn() : Effect().stop();
  }

  /** The stream of an entity that does not exist may have begun and been erased meanwhile. */
  private void giveLock(EntityState state) {
    if (!isIndexed || sequence > 0) {
      lock.wake(state);
    } else if (lock.canWake(state) && !checking.contains(NOBODY)) {
      check(
          NOBODY,
          stream -> {
            ofEmpty = stream.number();
            lock.wake(state);
            return true;
          });
    }
  }

  private Effect<TxEvent, EntityState> onTick(EntityState state) {
    lock.tick();
    ticksInDoubt = state.isInDoubt() ? ticksInDoubt + 1 : 0;
    if (ticksInDoubt % INQUIRY_TICKS == INQUIRY_TICKS - 1) {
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
    giveLock(state);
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
    return (state, event) -> {
      sequence = isRecovered ? sequence + 1 : lastSequenceNumber(context);
      return state.after(event);
    };
  }

  /** Another incarnation may cut or erase the stream while this one reads it. */
  @Override
  @SuppressWarnings("ReferenceEquality") // An equal state from a snapshot needs no events.
  public SignalHandler<EntityState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            state -> {
              long highest = lastSequenceNumber(context);
              boolean isOfSnapshot = sequence == 0 && state != EntityState.EMPTY;
              if (sequence != highest && !isOfSnapshot) {
                throw new IllegalStateException(self.id() + " was written during its recovery");
              }
              sequence = highest;
              isRecovered = true;
            })
        .build();
  }

  @Override
  public EventAdapter<TxEvent, ?> eventAdapter() {
    return annexes;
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
    if (isIndexed) {
      return RetentionCriteria.disabled();
    }
    return RetentionCriteria.snapshotEvery(
            Math.min(setup.settings().snapshotEvents(), MAX_EVENTS), 2)
        .withDeleteEventsOnSnapshot();
  }
}
