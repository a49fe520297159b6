package dev.troupe.tx;

import dev.troupe.tx.TxEvent.Asked;
import dev.troupe.tx.TxEvent.Committed;
import dev.troupe.tx.TxEvent.Forgotten;
import dev.troupe.tx.TxEvent.Heuristics;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxMessage.Abort;
import dev.troupe.tx.TxMessage.Aborted;
import dev.troupe.tx.TxMessage.Ack;
import dev.troupe.tx.TxMessage.Answer;
import dev.troupe.tx.TxMessage.Begin;
import dev.troupe.tx.TxMessage.Branch;
import dev.troupe.tx.TxMessage.Cancel;
import dev.troupe.tx.TxMessage.Commit;
import dev.troupe.tx.TxMessage.Decide;
import dev.troupe.tx.TxMessage.Dismiss;
import dev.troupe.tx.TxMessage.Done;
import dev.troupe.tx.TxMessage.Forget;
import dev.troupe.tx.TxMessage.GetTimestamp;
import dev.troupe.tx.TxMessage.Inquire;
import dev.troupe.tx.TxMessage.ListUnfinished;
import dev.troupe.tx.TxMessage.Listed;
import dev.troupe.tx.TxMessage.No;
import dev.troupe.tx.TxMessage.Prepare;
import dev.troupe.tx.TxMessage.Refused;
import dev.troupe.tx.TxMessage.Report;
import dev.troupe.tx.TxMessage.Request;
import dev.troupe.tx.TxMessage.Resolve;
import dev.troupe.tx.TxMessage.Ticket;
import dev.troupe.tx.TxMessage.Waits;
import dev.troupe.tx.TxMessage.Yes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transaction coordinator (§12.3, §12.4). It also gives out timestamps, and finds deadlocks.
 *
 * <pre>
 * Collecting -Decide-&gt; Preparing -every Yes-&gt; Committed -every Ack-&gt; Forgotten
 *                          '-a No, silence, a crash-&gt; aborted, of which nothing is written
 * </pre>
 *
 * <p>An entity in doubt may be passivated, and then asks nobody. So a transaction with entities is
 * recorded before the vote, and its abort is repeated until each entity has answered.
 */
public final class Coordinator {
  private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);

  /** So that their list fits a message. Further ones wait at their resources. */
  private static final int MOST_HEURISTICS = 1024;

  /** Has its timestamp; the client has yet to say who takes part. */
  private record Collecting(Ticket ticket, long deadline) {}

  private record Preparing(
      Decide request,
      Map<String, Branch> awaited,
      List<Site> writers,
      Map<String, Long> receipts,
      long since) {}

  private final SiteLog<CoordinatorState> log;
  private final TxSetup setup;
  private final TxMeters meters;
  private final Map<TxId, Collecting> collecting = new TreeMap<>();
  private final Map<TxId, Preparing> preparing = new TreeMap<>();
  private final Map<TxId, List<Site>> unacknowledged = new TreeMap<>();
  private final Map<TxId, List<Site>> aborting = new TreeMap<>();
  private final Ended ended = new Ended();
  private final WaitForGraph waits = new WaitForGraph();

  private Coordinator(SiteLog<CoordinatorState> log, TxMeters meters) {
    this.log = log;
    this.setup = log.setup;
    this.meters = meters;
    log.state().committed().values().forEach(this::awaitAcks);
    log.state().asked().values().forEach(this::awaitAborts);
    LOG.info(
        "{} has the identity {}",
        setup.coordinator().name(),
        BranchXid.text(log.state().identity().number()));
    log.state().heuristicOutcomes().forEach(this::announce);
  }

  /**
   * The actor of {@link TxSetup#coordinator}; to be spawned once, or given to {@link
   * ReplicatedSite}.
   */
  public static Behavior<SiteCommand> create(TxSetup setup) {
    return Behaviors.setup(
        context -> {
          TxMeters meters = TxMeters.of(context.getSystem());
          return SiteActor.create(
              setup,
              setup.coordinator(),
              CoordinatorState.EMPTY,
              log -> new Coordinator(log, meters).role());
        });
  }

  private SiteActor.Role role() {
    return new SiteActor.Role(
        this::on, this::tick, () -> meters.setHeuristics(setup.coordinator(), 0));
  }

  private void on(TxMessage message) {
    if (message instanceof Request request) {
      onRequest(request);
    } else if (message instanceof Yes yes) {
      onYes(yes);
    } else if (message instanceof No no) {
      onNo(no);
    } else if (message instanceof Ack ack) {
      onAck(ack);
    } else if (message instanceof Aborted aborted) {
      onAborted(aborted);
    } else if (message instanceof Report report) {
      onReport(report);
    } else if (message instanceof Inquire ask && !preparing.containsKey(ask.id())) {
      log.send(
          ask.participant(),
          log.state().hasCommitted(ask.id())
              ? commitAt(ask.participant(), ask.id())
              : new Abort(ask.id()));
    } else if (message instanceof Waits part) {
      waits.update(
          part,
          (site, victim) ->
              log.send(site, new Cancel(victim, "it was the youngest in a deadlock")));
    }
  }

  private void onRequest(Request request) {
    if (request instanceof Decide decide) {
      onDecide(decide);
    } else if (request instanceof Begin begin) {
      log.reply(request.caller(), begin(begin.id()));
    } else if (request instanceof GetTimestamp ask) {
      log.reply(request.caller(), ask.identify() ? log.state().identity() : log.nextTicket());
    } else if (request instanceof ListUnfinished) {
      log.reply(request.caller(), new Listed(unfinished(), log.state().heuristicOutcomes()));
    } else if (request instanceof Dismiss dismiss) {
      log.reply(request.caller(), dismiss(dismiss));
    } else if (request instanceof Resolve resolve && resolve.how() == Resolution.FORGET) {
      boolean known = log.state().hasCommitted(resolve.id()) || aborting.containsKey(resolve.id());
      forget(resolve.id());
      log.reply(
          request.caller(),
          known
              ? new Done()
              : new Refused(Reason.REFUSED, "the coordinator knows no commit of " + resolve.id()));
    } else {
      log.reply(
          request.caller(),
          new Refused(
              Reason.REFUSED,
              setup.coordinator().name() + " is the coordinator, not a participant"));
    }
  }

  private Answer begin(TxId id) {
    if (!collecting.containsKey(id)) {
      int open = collecting.size() + preparing.size() + unacknowledged.size() + aborting.size();
      Optional<Refused> objection =
          ended.objection(id, setup.coordinator(), open, setup.settings());
      if (objection.isPresent()) {
        return objection.get();
      }
      collecting.put(
          id, new Collecting(log.nextTicket(), setup.after(setup.settings().voteTimeout())));
    }
    return collecting.get(id).ticket();
  }

  /** A ticket serves once, so that no transaction is put to the vote again after an abort. */
  private void onDecide(Decide ask) {
    Collecting begun = collecting.remove(ask.id());
    if (begun != null && begun.ticket().equals(ask.ticket())) {
      Preparing vote =
          new Preparing(ask, new TreeMap<>(), new ArrayList<>(), new TreeMap<>(), setup.now());
      ask.branches().forEach(branch -> vote.awaited().put(branch.site().id(), branch));
      preparing.put(ask.id(), vote);
      List<Site> entities =
          ask.branches().stream().map(Branch::site).filter(Site::isEntity).toList();
      if (!entities.isEmpty()) {
        log.record(new Asked(ask.id(), entities, setup.clock().wallMillis()));
      }
      sendPrepares(vote);
    } else if (!preparing.containsKey(ask.id())) {
      log.reply(
          ask.caller(),
          log.state()
              .recent()
              .outcome(ask.id(), ask.ticket(), ended.why(ask.id(), setup.coordinator())));
    }
  }

  private void sendPrepares(Preparing vote) {
    Decide ask = vote.request();
    vote.awaited()
        .values()
        .forEach(
            branch ->
                log.send(branch.site(), new Prepare(ask.id(), ask.ticket().number(), branch)));
  }

  private void onYes(Yes yes) {
    Preparing vote = preparing.get(yes.id());
    Branch branch = vote == null ? null : vote.awaited().remove(yes.participant());
    if (branch == null) {
      return;
    }
    if (!yes.readOnly()) {
      vote.writers().add(branch.site());
    }
    if (yes.receipt() != XaSession.NO_RECEIPT) {
      vote.receipts().put(yes.participant(), yes.receipt());
    }
    if (vote.awaited().isEmpty()) {
      commit(yes.id());
    }
  }

  /** One that has only read knows nothing of a repeated Prepare, and its first vote counts. */
  private void onNo(No no) {
    if (preparing.containsKey(no.id())
        && preparing.get(no.id()).awaited().containsKey(no.participant())) {
      abort(no.id(), no.why());
    }
  }

  /** If all have only read, no decision is written, and there is no second phase. */
  private void commit(TxId id) {
    Preparing vote = preparing.remove(id);
    ended.add(id, Ended.IN_ORDER);
    if (!vote.writers().isEmpty()) {
      Committed decision =
          new Committed(
              id, List.copyOf(vote.writers()), setup.clock().wallMillis(), vote.receipts());
      log.record(decision);
      awaitAcks(decision);
      sendCommits(id, vote.writers());
    } else if (log.state().asked().containsKey(id)) {
      log.record(new Forgotten(id));
    }
    log.reply(vote.request().caller(), new Done());
  }

  private void awaitAcks(Committed decision) {
    unacknowledged.put(decision.id(), new ArrayList<>(decision.participants()));
  }

  private void sendCommits(TxId id, List<Site> participants) {
    participants.forEach(site -> log.send(site, commitAt(site, id)));
  }

  private Commit commitAt(Site participant, TxId id) {
    Committed decision = log.state().committed().get(id);
    Map<String, Long> receipts = decision == null ? Map.of() : decision.receipts();
    return new Commit(id, receipts.getOrDefault(participant.id(), XaSession.NO_RECEIPT));
  }

  private void abort(TxId id, Refused why) {
    Decide ask = preparing.remove(id).request();
    ended.add(id, why);
    ask.branches().forEach(branch -> log.send(branch.site(), new Abort(id)));
    log.reply(ask.caller(), why);
    Optional.ofNullable(log.state().asked().get(id)).ifPresent(this::awaitAborts);
  }

  private void awaitAborts(Asked vote) {
    aborting.put(vote.id(), new ArrayList<>(vote.entities()));
  }

  private void onAborted(Aborted answer) {
    List<Site> awaited = aborting.get(answer.id());
    if (awaited != null
        && awaited.removeIf(site -> site.id().equals(answer.participant()))
        && awaited.isEmpty()) {
      forget(answer.id());
    }
  }

  private void onAck(Ack ack) {
    List<Site> awaited = unacknowledged.get(ack.id());
    if (awaited != null && awaited.removeIf(site -> site.id().equals(ack.participant()))) {
      if (ack.presumed() && !log.state().hasHeuristic(ack.id(), ack.participant())) {
        meters.countPresumedCommit();
        LOG.info(
            "{} is presumed committed at {}: its branch is gone, and the database cannot tell whether"
                + " a commit before a crash or a lost answer has ended it, or somebody by hand",
            ack.id(),
            ack.participant());
      }
      if (awaited.isEmpty()) {
        forget(ack.id());
      }
    }
  }

  private void onReport(Report report) {
    HeuristicOutcome outcome = report.outcome();
    if (!log.state().hasHeuristic(outcome.id(), outcome.site())) {
      if (log.state().heuristicOutcomes().size() >= MOST_HEURISTICS) {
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

  private void forget(TxId id) {
    if (unacknowledged.remove(id) != null || aborting.remove(id) != null) {
      log.record(new Forgotten(id));
    }
  }

  private List<Unfinished> unfinished() {
    Stream<Unfinished> commits =
        log.state().committed().values().stream()
            .map(
                one ->
                    new Unfinished(
                        one.id(), true, one.sinceMillis(), ids(unacknowledged.get(one.id()))));
    Stream<Unfinished> aborts =
        aborting.keySet().stream()
            .map(log.state().asked()::get)
            .map(
                one ->
                    new Unfinished(
                        one.id(), false, one.sinceMillis(), ids(aborting.get(one.id()))));
    return Stream.concat(commits, aborts).toList();
  }

  private static List<String> ids(List<Site> sites) {
    return sites.stream().map(Site::id).toList();
  }

  private void tick() {
    collecting.values().removeIf(begun -> setup.isOver(begun.deadline()));
    aborting.forEach((id, entities) -> entities.forEach(one -> log.send(one, new Abort(id))));
    for (Preparing vote : List.copyOf(preparing.values())) {
      whyNotWait(vote)
          .ifPresentOrElse(
              why -> abort(vote.request().id(), new Refused(Reason.UNAVAILABLE, why)),
              () -> sendPrepares(vote));
    }
    unacknowledged.forEach(this::sendCommits);
    waits.age();
    meters.setHeuristics(setup.coordinator(), log.state().heuristicOutcomes().size());
  }

  private Optional<String> whyNotWait(Preparing vote) {
    if (setup.hasPassed(setup.settings().voteTimeout(), vote.since())) {
      return Optional.of(
          "no vote of " + vote.awaited().keySet() + " within troupe.tx.vote-timeout");
    }
    return vote.awaited().values().stream()
        .map(Branch::site)
        .filter(site -> site.hosts().stream().allMatch(host -> setup.seemsLost(host, vote.since())))
        .findFirst()
        .map(site -> "no vote of " + site.id() + ", whose node is unreachable");
  }
}
