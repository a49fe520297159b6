package dev.troupe.tx.coordinator;

import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.Resolution;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxMeters;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.Unfinished;
import dev.troupe.tx.coordinator.CoordinatorTransaction.Aborted;
import dev.troupe.tx.coordinator.CoordinatorTransaction.Collecting;
import dev.troupe.tx.coordinator.CoordinatorTransaction.Committed;
import dev.troupe.tx.coordinator.CoordinatorTransaction.Decided;
import dev.troupe.tx.coordinator.CoordinatorTransaction.Preparing;
import dev.troupe.tx.coordinator.CoordinatorTransaction.Unknown;
import dev.troupe.tx.protocol.TxEvent.Heuristics;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Begin;
import dev.troupe.tx.protocol.TxMessage.Cancel;
import dev.troupe.tx.protocol.TxMessage.Decide;
import dev.troupe.tx.protocol.TxMessage.Dismiss;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Forget;
import dev.troupe.tx.protocol.TxMessage.GetTimestamp;
import dev.troupe.tx.protocol.TxMessage.Inquire;
import dev.troupe.tx.protocol.TxMessage.ListUnfinished;
import dev.troupe.tx.protocol.TxMessage.Listed;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Report;
import dev.troupe.tx.protocol.TxMessage.Request;
import dev.troupe.tx.protocol.TxMessage.Resolve;
import dev.troupe.tx.protocol.TxMessage.Waits;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.site.Handlers;
import dev.troupe.tx.site.Indexes;
import dev.troupe.tx.site.RoundTripTime;
import dev.troupe.tx.site.SiteActor;
import dev.troupe.tx.site.SiteLog;
import dev.troupe.tx.site.Transitions;
import dev.troupe.tx.xa.BranchXid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transaction coordinator (§12.3, §12.4). It also gives out timestamps, and finds deadlocks.
 *
 * <p>It hands each message to the state of its transaction. {@code CoordinatorTransaction} has the
 * states and their transitions.
 */
public final class TransactionCoordinator {
  private static final Logger LOG = LoggerFactory.getLogger("dev.troupe.tx.Coordinator");

  /** So that their list fits a message. Further ones wait at their resources. */
  private static final int MAX_HEURISTICS = 1024;

  final SiteLog<CoordinatorState> log;
  final Ended ended = new Ended();
  final Unknown unknown;
  final KeyGuard keys;

  /** From the Prepares to the last vote. */
  final RoundTripTime voting;

  private final TxSetup setup;
  private final TxMeters meters;
  private final Transitions<CoordinatorTransaction> transitions;
  private final WaitForGraph waits = new WaitForGraph();
  private final NameLeases names;
  private final Sweeper sweeper;

  /**
   * These are kept apart, because a late Begin gets a ticket even if its transaction is further on.
   * No client uses that second ticket.
   */
  private final Map<TxId, CoordinatorTransaction> collecting = new TreeMap<>();

  /** Those that are preparing, committed or aborted. */
  private final Map<TxId, CoordinatorTransaction> open = new TreeMap<>();

  private TransactionCoordinator(
      SiteLog<CoordinatorState> log,
      Consumer<TxMessage> self,
      Indexes indexes,
      TxMeters meters,
      Transitions<CoordinatorTransaction> transitions) {
    this.log = log;
    this.setup = log.setup;
    this.meters = meters;
    this.keys = new KeyGuard(log, indexes, self);
    this.voting = new RoundTripTime(setup.settings().voteTimeout().dividedBy(3));
    this.sweeper = new Sweeper(setup, indexes);
    this.transitions = transitions;
    this.unknown = new Unknown(this);
    this.names = new NameLeases(setup, log.state().incarnations() > 1);
    log.state().committed().forEach((id, decision) -> open.put(id, new Committed(this, decision)));
    log.state().asked().forEach((id, undecided) -> open.put(id, new Aborted(this, undecided)));
    LOG.info(
        "{} has the identity {}",
        setup.coordinator().name(),
        BranchXid.text(log.state().identity().number()));
    log.state().heuristicOutcomes().forEach(this::announce);
  }

  public static Behavior<SiteCommand> create(TxSetup setup) {
    return create(setup, (from, to) -> {});
  }

  public static Behavior<SiteCommand> create(
      TxSetup setup, Transitions<CoordinatorTransaction> transitions) {
    return Behaviors.setup(
        context -> {
          TxMeters meters = TxMeters.of(context.getSystem());
          Indexes indexes = new Indexes(context.getSystem(), setup.settings());
          return SiteActor.create(
              setup,
              setup.coordinator(),
              CoordinatorState.EMPTY,
              (log, self) ->
                  new TransactionCoordinator(log, self, indexes, meters, transitions).role());
        });
  }

  private SiteActor.Role role() {
    Handlers handlers =
        new Handlers(this::refuse)
            .on(Begin.class, this::onBegin)
            .on(Decide.class, this::onDecide)
            .on(Yes.class, inState(Yes::id, CoordinatorTransaction::onYes))
            .on(No.class, inState(No::id, CoordinatorTransaction::onNo))
            .on(Ack.class, inState(Ack::id, CoordinatorTransaction::onAck))
            .on(
                TxMessage.Aborted.class,
                inState(TxMessage.Aborted::id, CoordinatorTransaction::onAborted))
            .on(Inquire.class, inState(Inquire::id, CoordinatorTransaction::onInquire))
            .on(GetTimestamp.class, this::onGetTimestamp)
            .on(Waits.class, this::onWaits)
            .on(Report.class, this::onReport)
            .on(ListUnfinished.class, this::onListUnfinished)
            .on(Resolve.class, this::onResolve)
            .on(Dismiss.class, ask -> log.reply(ask.caller(), dismiss(ask)));
    return new SiteActor.Role(
        message -> {
          sweeper.onMessage();
          handlers.handle(message);
        },
        open::isEmpty,
        this::tick,
        () -> meters.setHeuristics(setup.coordinator(), 0));
  }

  private <M> Consumer<M> inState(
      Function<M, TxId> idOf,
      BiFunction<CoordinatorTransaction, M, CoordinatorTransaction> transition) {
    return message -> {
      TxId id = idOf.apply(message);
      CoordinatorTransaction state = open.getOrDefault(id, unknown);
      move(id, state, transition.apply(state, message));
    };
  }

  private void onBegin(Begin ask) {
    CoordinatorTransaction state = collecting.getOrDefault(ask.id(), unknown);
    move(ask.id(), state, state.onBegin(ask));
  }

  private void onDecide(Decide ask) {
    CoordinatorTransaction begun = collecting.get(ask.id());
    if (begun == null || move(ask.id(), begun, begun.onDecide(ask)) instanceof Unknown) {
      CoordinatorTransaction state = open.getOrDefault(ask.id(), unknown);
      move(ask.id(), state, state.onDecide(ask));
    }
  }

  /** Puts a transaction into its next state, and returns the state in which it stays. */
  private CoordinatorTransaction move(
      TxId id, CoordinatorTransaction from, CoordinatorTransaction to) {
    if (!to.equals(from)) {
      transitions.moved(from, to);
      if (!(from instanceof Unknown)) {
        tableOf(from).remove(id);
      }
      if (!(to instanceof Unknown)) {
        tableOf(to).put(id, to);
      }
    }
    return to instanceof Decided decided && decided.awaitsNobody()
        ? move(id, decided, decided.forget())
        : to;
  }

  private Map<TxId, CoordinatorTransaction> tableOf(CoordinatorTransaction state) {
    return state instanceof Collecting ? collecting : open;
  }

  /** Why the transaction may not begin. */
  Optional<Refused> objectionTo(TxId id) {
    return ended.objection(
        id, setup.coordinator(), collecting.size() + open.size(), setup.settings());
  }

  /** Aborted goes before Preparing, so that one tick does not send an Abort twice. */
  private void tick() {
    tick(collecting, Collecting.class);
    tick(open, Aborted.class);
    tick(open, Preparing.class);
    tick(open, Committed.class);
    waits.age();
    names.expire();
    sweeper.tick();
    meters.setHeuristics(setup.coordinator(), log.state().heuristicOutcomes().size());
  }

  private void tick(
      Map<TxId, CoordinatorTransaction> table, Class<? extends CoordinatorTransaction> type) {
    for (TxId id : List.copyOf(table.keySet())) {
      CoordinatorTransaction state = table.get(id);
      if (type.isInstance(state)) {
        move(id, state, state.onTick());
      }
    }
  }

  private void onGetTimestamp(GetTimestamp ask) {
    if (ask.recall() != null) {
      keys.recall(ask.caller(), ask.recall());
    } else if (ask.claim() == null) {
      log.reply(ask.caller(), ask.identify() ? log.state().identity() : log.nextTicket());
    } else {
      names
          .answer(ask.claim(), log.state().identity())
          .ifPresent(answer -> log.reply(ask.caller(), answer));
    }
  }

  private void onWaits(Waits part) {
    waits.update(
        part,
        (site, victim) -> log.send(site, new Cancel(victim, "it was the youngest in a deadlock")));
  }

  private void refuse(Request request) {
    String why = setup.coordinator().name() + " is the coordinator, not a participant";
    log.reply(request.caller(), new Refused(Reason.REFUSED, why));
  }

  // ---- operators, and the heuristic outcomes that wait for them

  private void onListUnfinished(ListUnfinished ask) {
    List<Unfinished> all =
        Stream.concat(describe(Committed.class), describe(Aborted.class)).toList();
    log.hurry(); // what is not listed does not come back after a restart
    log.reply(ask.caller(), new Listed(all, log.state().heuristicOutcomes()));
  }

  private Stream<Unfinished> describe(Class<? extends Decided> type) {
    return open.values().stream().filter(type::isInstance).map(type::cast).map(Decided::describe);
  }

  private void onResolve(Resolve ask) {
    TxId id = ask.id();
    if (ask.how() != Resolution.FORGET) {
      refuse(ask);
    } else if (open.get(id) instanceof Decided decided) {
      move(id, decided, decided.forget());
      log.hurry();
      log.reply(ask.caller(), new Done());
    } else {
      log.reply(
          ask.caller(),
          log.state().hasCommitted(id)
              ? new Done()
              : new Refused(Reason.REFUSED, "the coordinator knows no commit of " + id));
    }
  }

  void notePresumedCommit(Ack ack) {
    if (!log.state().hasHeuristic(ack.id(), ack.participant())) {
      meters.countPresumedCommit();
      LOG.info(
          "{} is presumed committed at {}: its branch is gone, and the database cannot tell whether"
              + " a commit before a crash or a lost answer has ended it, or somebody by hand",
          ack.id(),
          ack.participant());
    }
  }

  private void onReport(Report report) {
    HeuristicOutcome outcome = report.outcome();
    if (!log.state().hasHeuristic(outcome.id(), outcome.site())) {
      if (log.state().heuristicOutcomes().size() >= MAX_HEURISTICS) {
        return;
      }
      List<HeuristicOutcome> all = new ArrayList<>(log.state().heuristicsOf(outcome.id()));
      all.add(outcome);
      log.record(new Heuristics(outcome.id(), List.copyOf(all)).asEvent());
      announce(outcome);
    }
    log.send(report.participant(), new Forget(outcome.id()));
  }

  private void announce(HeuristicOutcome outcome) {
    LOG.error(
        "{} keeps a heuristic outcome: {}. Mend the data, then run `troupe tx dismiss`",
        setup.coordinator().name(),
        outcome);
  }

  private Answer dismiss(Dismiss ask) {
    if (log.state().heuristicsOf(ask.id()).isEmpty()) {
      return ask.unknownAt(setup.coordinator());
    }
    log.record(new Heuristics(ask.id(), List.of()).asEvent());
    return new Done();
  }
}
