package dev.troupe.tx.coordinator;

import dev.troupe.net.ResendBackoff;
import dev.troupe.tx.Site;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.TxSetup;
import dev.troupe.tx.Unfinished;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxEvent.Asked;
import dev.troupe.tx.protocol.TxEvent.Forgotten;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Abort;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Begin;
import dev.troupe.tx.protocol.TxMessage.Branch;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Decide;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Inquire;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.site.SiteLog;
import dev.troupe.tx.xa.XaSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The state of one transaction at the coordinator (§12.3, §12.4). Each {@code on...} method is a
 * transition, and returns the next state. {@link Preparing#onYes} decides a commit.
 *
 * <pre>
 * Unknown -Begin-&gt; Collecting -Decide-&gt; Preparing -every Yes-&gt; Committed -every Ack-&gt; Unknown
 *                                           '-a No, or silence-&gt; Aborted -&gt; Unknown
 * </pre>
 *
 * <p>No decision leaves before it is in the journal: {@link SiteLog} holds it back.
 */
public abstract sealed class CoordinatorTransaction {
  final TransactionCoordinator me;
  final SiteLog<CoordinatorState> log;

  private final ResendBackoff backoff = new ResendBackoff();
  private long lastSent;

  private CoordinatorTransaction(TransactionCoordinator me) {
    this.me = me;
    this.log = me.log;
    this.lastSent = log.setup.now();
  }

  /** Counts a tick, and says whether to ask the silent sites again. */
  final boolean isResendDue() {
    boolean isDue = backoff.tick() && log.setup.hasPassed(me.voting.timeout(), lastSent);
    lastSent = isDue ? log.setup.now() : lastSent;
    return isDue;
  }

  /** The transaction has not begun, or the coordinator has forgotten it or lost it in a crash. */
  static final class Unknown extends CoordinatorTransaction {
    Unknown(TransactionCoordinator me) {
      super(me);
    }

    /** Journals nothing, and gives the client a ticket, which is the transaction's timestamp. */
    @Override
    CoordinatorTransaction onBegin(Begin ask) {
      Optional<Refused> objection = me.objectionTo(ask.id());
      if (objection.isPresent()) {
        log.reply(ask.caller(), objection.get());
        return this;
      }
      return new Collecting(me, log.nextTicket()).onBegin(ask);
    }
  }

  /** The transaction has its timestamp, and the client has yet to say who takes part. */
  static final class Collecting extends CoordinatorTransaction {
    private final Ticket ticket;
    private final long deadline;

    private Collecting(TransactionCoordinator me, Ticket ticket) {
      super(me);
      this.ticket = ticket;
      this.deadline = log.setup.after(log.setup.settings().voteTimeout());
    }

    @Override
    CoordinatorTransaction onBegin(Begin ask) {
      log.replyAtOnce(ask.caller(), ticket);
      return this;
    }

    /**
     * Sends Prepare to all participants. If it changes entities, it journals Asked first: an entity
     * in doubt may be passivated and then asks nobody, so even a restarted coordinator has to tell
     * it of an abort.
     *
     * <p>A ticket serves once, so that no transaction is put to the vote again after an abort.
     */
    @Override
    CoordinatorTransaction onDecide(Decide ask) {
      if (!ticket.equals(ask.ticket())) {
        return me.unknown;
      }
      List<Site> entities =
          ask.branches().stream().filter(Branch::mayChangeEntity).map(Branch::site).toList();
      if (!entities.isEmpty()) {
        log.record(new Asked(ask.id(), entities, log.setup.clock().wallMillis()));
      }
      return new Preparing(me, ask).sendPrepares();
    }

    @Override
    CoordinatorTransaction onTick() {
      return log.setup.isOver(deadline) ? me.unknown : this;
    }
  }

  /** The coordinator waits for votes. A crash in this state aborts the transaction (§12.4). */
  static final class Preparing extends CoordinatorTransaction {
    private final Decide request;
    private final long since;
    private final Map<String, Branch> awaited = new TreeMap<>();
    private final List<Site> writers = new ArrayList<>();
    private final Map<String, Long> receipts = new TreeMap<>();

    private boolean awaitsKey;

    private Preparing(TransactionCoordinator me, Decide request) {
      super(me);
      this.awaitsKey = request.keyed() != null;
      this.request = request;
      this.since = log.setup.now();
      request.branches().forEach(branch -> awaited.put(branch.site().id(), branch));
    }

    /** Counts a vote once. The last Yes decides the commit (§12.3). */
    @Override
    CoordinatorTransaction onYes(Yes yes) {
      Branch branch = awaited.remove(yes.participant());
      if (awaitsKey && yes.participant().equals(KeyGuard.VOTER)) {
        awaitsKey = false;
        return hasAllVotes() ? commit() : this;
      } else if (branch == null) {
        return this;
      }
      if (!yes.readOnly()) {
        writers.add(branch.site());
      }
      if (yes.receipt() != XaSession.NO_RECEIPT) {
        receipts.put(yes.participant(), yes.receipt());
      }
      if (branch.mayChangeEntity() && !awaitsChangedEntity()) {
        sendToSites();
      }
      return hasAllVotes() ? commit() : this;
    }

    private boolean hasAllVotes() {
      return awaited.isEmpty() && !awaitsKey;
    }

    private boolean awaitsChangedEntity() {
      return awaited.values().stream().anyMatch(Branch::mayChangeEntity);
    }

    /**
     * Journals Committed before the first Commit and the client's answer (§12.4). If all have only
     * read, it journals no decision, and there is no second phase.
     */
    private Committed commit() {
      me.voting.add(log.setup.now() - since);
      TxEvent.Committed decision =
          new TxEvent.Committed(
              request.id(), List.copyOf(writers), log.setup.clock().wallMillis(), receipts);
      if (!writers.isEmpty() || request.keyed() != null) {
        log.record(decision);
      }
      if (request.keyed() != null) {
        me.keys.commit(request.id(), request.keyed());
      }
      Committed committed = new Committed(me, decision).sendCommits();
      me.ended.add(request.id(), Ended.IN_ORDER);
      log.reply(request.caller(), new Done());
      return committed;
    }

    /** One that has only read knows nothing of a repeated Prepare, and its first vote counts. */
    @Override
    CoordinatorTransaction onNo(No no) {
      boolean ofKey = awaitsKey && no.participant().equals(KeyGuard.VOTER);
      return ofKey || awaited.containsKey(no.participant()) ? abort(no.why()) : this;
    }

    /** Asks again for the missing votes, or gives up on them and aborts (§12.4). */
    @Override
    CoordinatorTransaction onTick() {
      Optional<String> why = whyNotWait();
      if (why.isPresent()) {
        return abort(new Refused(Reason.UNAVAILABLE, why.get()));
      }
      return isResendDue() ? sendPrepares() : this;
    }

    /** Journals nothing before the Aborts, as a transaction without a record has aborted. */
    private Aborted abort(Refused why) {
      TxId id = request.id();
      request.branches().forEach(branch -> log.send(branch.site(), new Abort(id)));
      Optional.ofNullable(request.keyed()).ifPresent(keyed -> me.keys.release(id, keyed));
      me.ended.add(id, why);
      log.reply(request.caller(), why);
      Asked asked = log.state().asked().get(id);
      return new Aborted(me, asked != null ? asked : new Asked(id, List.of(), 0));
    }

    @Override
    CoordinatorTransaction onDecide(Decide again) {
      return this; // the client hears the decision
    }

    @Override
    CoordinatorTransaction onInquire(Inquire ask) {
      return this; // the vote is still open
    }

    private Preparing sendPrepares() {
      if (awaitsKey) {
        me.keys.prepare(request.id(), request.keyed());
      }
      sendToSites();
      return this;
    }

    /**
     * Changed entities vote first. During a split only its vote keeps an entity's other incarnation
     * from serving, so until then no site may confirm a read, or free its lock.
     */
    private void sendToSites() {
      boolean entitiesFirst = awaitsChangedEntity();
      for (Branch branch : awaited.values()) {
        Prepare prepare = new Prepare(request.id(), request.ticket().number(), branch);
        if (branch.mayChangeEntity()) {
          log.send(branch.site(), prepare);
        } else if (!entitiesFirst) {
          log.askAtOnce(branch.site(), prepare);
        }
      }
    }

    private Optional<String> whyNotWait() {
      TxSetup setup = log.setup;
      if (setup.hasPassed(setup.settings().voteTimeout(), since)) {
        return Optional.of(
            "no vote of "
                + (awaited.isEmpty() ? "its idempotency key" : awaited.keySet())
                + " within troupe.tx.vote-timeout");
      }
      return awaited.values().stream()
          .map(Branch::site)
          .filter(site -> site.hosts().stream().allMatch(host -> setup.seemsLost(host, since)))
          .findFirst()
          .map(site -> "no vote of " + site.id() + ", whose node is unreachable");
    }
  }

  /** The coordinator repeats its decision until the sites that have to answer have done so. */
  abstract static sealed class Decided extends CoordinatorTransaction {
    final TxId id;
    final List<Site> awaited;
    private final long sinceMillis;

    private Decided(TransactionCoordinator me, TxId id, List<Site> awaited, long sinceMillis) {
      super(me);
      this.id = id;
      this.awaited = new ArrayList<>(awaited);
      this.sinceMillis = sinceMillis;
    }

    /** Journals Forgotten, if the journal has the transaction at all. No message follows. */
    final Unknown forget() {
      if (log.state().committed().containsKey(id) || log.state().asked().containsKey(id)) {
        log.recordLazily(new Forgotten(id));
      }
      return me.unknown;
    }

    final boolean awaitsNobody() {
      return awaited.isEmpty();
    }

    final Unfinished describe() {
      return new Unfinished(
          id, this instanceof Committed, sinceMillis, awaited.stream().map(Site::id).toList());
    }

    /** False if that site was not awaited. */
    final boolean heardFrom(String site) {
      return awaited.removeIf(one -> one.id().equals(site));
    }
  }

  /** The coordinator waits for each writer's Ack, and goes on with that after a crash (§12.4). */
  static final class Committed extends Decided {
    private final Map<String, Long> receipts;

    Committed(TransactionCoordinator me, TxEvent.Committed decision) {
      super(me, decision.id(), decision.participants(), decision.sinceMillis());
      this.receipts = decision.receipts();
    }

    /** After the last Ack nobody asks again, so the coordinator may forget (§12.4). */
    @Override
    CoordinatorTransaction onAck(Ack ack) {
      if (heardFrom(ack.participant()) && ack.presumed()) {
        me.notePresumedCommit(ack);
      }
      return this;
    }

    @Override
    CoordinatorTransaction onInquire(Inquire ask) {
      sendCommit(ask.participant());
      return this;
    }

    @Override
    CoordinatorTransaction onTick() {
      return isResendDue() ? sendCommits() : this;
    }

    private Committed sendCommits() {
      awaited.forEach(this::sendCommit);
      return this;
    }

    private void sendCommit(Site site) {
      log.send(site, new Commit(id, receipts.getOrDefault(site.id(), XaSession.NO_RECEIPT)));
    }
  }

  /** The coordinator waits only for entities. Other participants that miss the Abort inquire. */
  static final class Aborted extends Decided {
    Aborted(TransactionCoordinator me, Asked asked) {
      super(me, asked.id(), asked.entities(), asked.sinceMillis());
    }

    @Override
    CoordinatorTransaction onAborted(TxMessage.Aborted answer) {
      heardFrom(answer.participant());
      return this;
    }

    @Override
    CoordinatorTransaction onTick() {
      if (isResendDue()) {
        awaited.forEach(entity -> log.send(entity, new Abort(id)));
      }
      return this;
    }
  }

  // ---- what a state does unless it says otherwise

  /** Presumes the abort of a transaction that has no record of a commit (§12.4). */
  CoordinatorTransaction onInquire(Inquire ask) {
    TxId id = ask.id();
    log.send(
        ask.participant(),
        log.state().hasCommitted(id) ? new Commit(id, XaSession.NO_RECEIPT) : new Abort(id));
    return this;
  }

  /** Repeats the outcome for a client that has missed it. */
  CoordinatorTransaction onDecide(Decide ask) {
    Refused ifAborted = me.ended.why(ask.id(), log.setup.coordinator());
    log.reply(ask.caller(), log.state().recent().outcome(ask.id(), ask.ticket(), ifAborted));
    return this;
  }

  CoordinatorTransaction onBegin(Begin ask) {
    return this;
  }

  CoordinatorTransaction onYes(Yes yes) {
    return this;
  }

  CoordinatorTransaction onNo(No no) {
    return this;
  }

  CoordinatorTransaction onAck(Ack ack) {
    return this;
  }

  CoordinatorTransaction onAborted(TxMessage.Aborted answer) {
    return this;
  }

  CoordinatorTransaction onTick() {
    return this;
  }
}
