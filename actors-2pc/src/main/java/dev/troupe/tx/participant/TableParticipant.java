package dev.troupe.tx.participant;

import dev.troupe.tx.Feed;
import dev.troupe.tx.Resolution;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.Unfinished;
import dev.troupe.tx.participant.ParticipantTransaction.Decided;
import dev.troupe.tx.participant.ParticipantTransaction.Prepared;
import dev.troupe.tx.participant.ParticipantTransaction.Unknown;
import dev.troupe.tx.participant.ParticipantTransaction.Working;
import dev.troupe.tx.protocol.StoredChange;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Abort;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Cancel;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.CommitAlone;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.ListUnfinished;
import dev.troupe.tx.protocol.TxMessage.Listed;
import dev.troupe.tx.protocol.TxMessage.Lock;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Read;
import dev.troupe.tx.protocol.TxMessage.ReadAt;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Request;
import dev.troupe.tx.protocol.TxMessage.Resolve;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.site.Handlers;
import dev.troupe.tx.site.Indexes;
import dev.troupe.tx.site.InquiryBackoff;
import dev.troupe.tx.site.SiteActor;
import dev.troupe.tx.site.SiteLog;
import dev.troupe.tx.site.Transitions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A table of keys and values that takes part in transactions (§12.3, §12.4).
 *
 * <p>It hands each message to the state of its transaction. {@code ParticipantTransaction} has the
 * states and their transitions.
 */
public final class TableParticipant {
  final SiteLog<ParticipantState> log;
  final Site self;
  final ConcurrencyControl control;
  final Ended ended = new Ended();
  final InquiryBackoff inquiries = new InquiryBackoff();
  final Unknown unknown;

  private final Transitions<ParticipantTransaction> transitions;

  /** Those that are working or prepared. */
  private final Map<TxId, ParticipantTransaction> open = new TreeMap<>();

  /**
   * Those that an operator has decided. They are kept apart, because they do not count as open, and
   * a late request may begin one of them again.
   */
  private final Map<TxId, Decided> resolved = new TreeMap<>();

  private final Indexes indexes;

  private TableParticipant(
      SiteLog<ParticipantState> log,
      Site self,
      Indexes indexes,
      Transitions<ParticipantTransaction> transitions) {
    this.log = log;
    this.self = self;
    this.indexes = indexes;
    this.transitions = transitions;
    this.control = new ConcurrencyControl(log, self, this::grant, this::cancel);
    this.unknown = new Unknown(this);
    log.state().prepared().forEach((id, vote) -> open.put(id, new Prepared(this, vote)));
    log.state()
        .heuristics()
        .forEach((id, commit) -> resolved.put(id, Decided.of(this, id, commit, true)));
  }

  public static Behavior<SiteCommand> create(TxSetup setup, Site self) {
    return create(setup, self, (from, to) -> {});
  }

  public static Behavior<SiteCommand> create(
      TxSetup setup, Site self, Transitions<ParticipantTransaction> transitions) {
    return Behaviors.setup(
        context -> {
          Indexes indexes = new Indexes(context.getSystem(), setup.settings());
          return SiteActor.create(
              setup,
              self,
              ParticipantState.EMPTY,
              (log, own) -> new TableParticipant(log, self, indexes, transitions).role());
        });
  }

  private SiteActor.Role role() {
    Handlers handlers =
        new Handlers(this::refuse)
            .on(Read.class, this::onRead)
            .on(Lock.class, this::onLock)
            .on(ReadAt.class, control::readAt)
            .on(Cancel.class, ask -> cancel(ask.id(), new Refused(Reason.CONFLICT, ask.why())))
            .on(CommitAlone.class, this::onCommitAlone)
            .on(Prepare.class, this::onPrepare)
            .on(Commit.class, this::onCommit)
            .on(Abort.class, this::onAbort)
            .on(ListUnfinished.class, this::onListUnfinished)
            .on(Resolve.class, this::onResolve);
    return new SiteActor.Role(
        message -> {
          inquiries.onMessage(message);
          handlers.handle(message);
          control.wake();
        },
        open::isEmpty,
        this::tick,
        () -> {});
  }

  private void onRead(Read ask) {
    if (admit(ask.id(), ask.caller())) {
      control.read(ask);
    }
  }

  private void onLock(Lock ask) {
    if (admit(ask.id(), ask.caller())) {
      control.lock(ask);
    }
  }

  private boolean admit(TxId id, Caller caller) {
    ParticipantTransaction state = stateOf(id);
    return move(id, state, state.onWork(id, caller)) instanceof Working;
  }

  /** Adds a commit's rows to the table's feed, with the write that has the commit. */
  void feed(TxId id, List<TxMessage.Write> writes) {
    if (indexes.areReady()) {
      String feed = Feed.ofTable(self);
      writes.forEach(
          row ->
              log.annex(indexes.entry(feed, new StoredChange(id, row.key(), null, row.value()))));
    }
  }

  /** Why the transaction may not begin. */
  Optional<Refused> objectionTo(TxId id) {
    return ended.objection(id, self, open.size(), log.setup.settings());
  }

  /** Only a transaction that is working has requests that wait. */
  private void grant(TxId id, Request request) {
    ((Working) stateOf(id)).grant(request);
  }

  private void cancel(TxId id, Refused why) {
    ParticipantTransaction state = stateOf(id);
    move(id, state, state.onCancel(id, why));
  }

  private void onCommitAlone(CommitAlone ask) {
    ParticipantTransaction state = stateOf(ask.id());
    move(ask.id(), state, state.onCommitAlone(ask));
  }

  private void onPrepare(Prepare ask) {
    ParticipantTransaction state = stateOf(ask.id());
    move(ask.id(), state, state.onPrepare(ask));
  }

  private void onCommit(Commit commit) {
    compareWithOperator(commit.id(), true);
    ParticipantTransaction state = stateOf(commit.id());
    move(commit.id(), state, state.onCommit(commit));
  }

  private void onAbort(Abort abort) {
    compareWithOperator(abort.id(), false);
    ParticipantTransaction state = stateOf(abort.id());
    move(abort.id(), state, state.onAbort(abort.id()));
  }

  private ParticipantTransaction stateOf(TxId id) {
    return open.getOrDefault(id, unknown);
  }

  /** Puts an open or unknown transaction into its next state, and returns that. */
  private ParticipantTransaction move(
      TxId id, ParticipantTransaction from, ParticipantTransaction to) {
    if (to.equals(from)) {
      return to;
    }
    transitions.moved(from, to);
    if (to instanceof Working || to instanceof Prepared) {
      open.put(id, to);
    } else {
      open.remove(id);
    }
    if (to instanceof Decided decided) {
      if (decided.byOperator) {
        resolved.put(id, decided);
      } else {
        transitions.moved(decided, unknown);
      }
    }
    return to;
  }

  private void tick() {
    inquiries.onTick();
    tick(Working.class);
    control.tick();
    tick(Prepared.class);
    resolved.values().forEach(Decided::onTick);
  }

  private void tick(Class<? extends ParticipantTransaction> type) {
    for (TxId id : List.copyOf(open.keySet())) {
      ParticipantTransaction state = stateOf(id);
      if (type.isInstance(state)) {
        move(id, state, state.onTick());
      }
    }
  }

  private void refuse(Request request) {
    String why = self.name() + " is a participant, not the coordinator";
    log.reply(request.caller(), new Refused(Reason.REFUSED, why));
  }

  // ---- operators

  private void onListUnfinished(ListUnfinished ask) {
    List<Unfinished> all =
        open.values().stream()
            .filter(Prepared.class::isInstance)
            .map(state -> ((Prepared) state).describe())
            .toList();
    log.hurry(); // what is not listed does not come back after a restart
    log.reply(ask.caller(), new Listed(all, List.of()));
  }

  private void onResolve(Resolve ask) {
    if (ask.how() == Resolution.FORGET) {
      refuse(ask);
      return;
    }
    TxId id = ask.id();
    boolean commit = ask.how() == Resolution.COMMIT;
    ParticipantTransaction state = stateOf(id);
    move(id, state, state.onResolve(commit));
    log.reply(
        ask.caller(),
        resolved.containsKey(id) && resolved.get(id).agreesWith(commit)
            ? new Done()
            : new Refused(Reason.REFUSED, id + " is not in doubt at " + self.name()));
  }

  private void compareWithOperator(TxId id, boolean commit) {
    Decided guess = resolved.remove(id);
    if (guess != null) {
      transitions.moved(guess, guess.onCoordinatorsDecision(commit));
    }
  }
}
