package dev.troupe.tx.participant;

import dev.troupe.net.Address;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.Unfinished;
import dev.troupe.tx.protocol.KeyRange;
import dev.troupe.tx.protocol.TxEvent;
import dev.troupe.tx.protocol.TxEvent.CommittedAlone;
import dev.troupe.tx.protocol.TxEvent.Finished;
import dev.troupe.tx.protocol.TxEvent.Forgotten;
import dev.troupe.tx.protocol.TxMessage;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Answer;
import dev.troupe.tx.protocol.TxMessage.Caller;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.CommitAlone;
import dev.troupe.tx.protocol.TxMessage.Done;
import dev.troupe.tx.protocol.TxMessage.Granted;
import dev.troupe.tx.protocol.TxMessage.Inquire;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Read;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Request;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import dev.troupe.tx.protocol.TxMessage.Write;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.site.RowPages;
import dev.troupe.tx.site.SiteLog;
import dev.troupe.tx.xa.XaSession;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one transaction at a table (§12.3, §12.4). Each {@code on...} method is a
 * transition, and returns the next state. {@link Working#onPrepare} votes.
 *
 * <pre>
 * Unknown -Read or Lock-&gt; Working -Prepare-&gt; Prepared -Commit-&gt; Committed -&gt; Unknown
 *                            |                  '-Abort-&gt; Aborted -&gt; Unknown
 *                            '-a conflict, or its time limit-&gt; Aborted
 * </pre>
 *
 * <p>No vote or outcome leaves before it is in the journal: {@link SiteLog} holds it back.
 */
public abstract sealed class ParticipantTransaction {
  private static final Logger LOG = LoggerFactory.getLogger("dev.troupe.tx.Participant");

  final TableParticipant me;
  final SiteLog<ParticipantState> log;

  private ParticipantTransaction(TableParticipant me) {
    this.me = me;
    this.log = me.log;
  }

  /** The transaction has not begun here, has ended, or was lost in a crash before its vote. */
  static final class Unknown extends ParticipantTransaction {
    Unknown(TableParticipant me) {
      super(me);
    }

    /** Journals nothing. The first Read or Lock begins the transaction here. */
    @Override
    ParticipantTransaction onWork(TxId id, Caller caller) {
      Optional<Refused> objection = me.objectionTo(id);
      if (objection.isPresent()) {
        log.reply(caller, objection.get());
        return this;
      }
      return new Working(me, id, caller.address());
    }
  }

  /** The transaction takes locks. It has not voted, so the participant may abort it alone. */
  static final class Working extends ParticipantTransaction {
    private final TxId id;
    private final Ticket ticket;
    private final Address client;
    private final long since;

    /** Each range has the version that was first read. */
    private final Map<KeyRange, Long> reads = new LinkedHashMap<>();

    private Working(TableParticipant me, TxId id, Address client) {
      super(me);
      this.id = id;
      this.ticket = log.nextTicket();
      this.client = client;
      this.since = log.setup.now();
    }

    /**
     * Journals Prepared, with the writes and the locks, before the Yes (§12.4). A No needs no
     * record, and neither does the Yes of a transaction that has only read here.
     */
    @Override
    ParticipantTransaction onPrepare(Prepare ask) {
      if (!ticket.equals(ask.branch().ticket())) {
        return super.onPrepare(ask);
      } else if (me.control.isStale(id, reads)) {
        return abortAsStale().onPrepare(ask);
      }
      endWork(id, Ended.IN_ORDER);
      List<Write> writes = ask.branch().writes();
      if (writes.isEmpty()) {
        me.control.release(id); // the transaction takes no more locks anywhere
        tell(new Yes(id, me.self.name(), true, XaSession.NO_RECEIPT));
        return me.unknown;
      }
      TxEvent.Prepared vote =
          new TxEvent.Prepared(
              id,
              ask.timestamp(),
              writes,
              me.control.lockedAmong(reads.keySet()),
              log.setup.clock().wallMillis());
      log.record(vote);
      return new Prepared(me, vote).sendYes();
    }

    /** The only participant needs no vote. It journals CommittedAlone before the answer. */
    @Override
    ParticipantTransaction onCommitAlone(CommitAlone ask) {
      if (!ticket.equals(ask.branch().ticket())) {
        return super.onCommitAlone(ask);
      } else if (me.control.isStale(id, reads)) {
        return abortAsStale().onCommitAlone(ask);
      }
      endWork(id, Ended.IN_ORDER);
      List<Write> writes = ask.branch().writes();
      if (!writes.isEmpty()) {
        me.control.beforeWriting(writes, ask.timestamp());
        log.record(new CommittedAlone(id, ask.timestamp(), writes));
        me.feed(id, writes);
      }
      me.control.release(id);
      log.reply(ask.caller(), new Done());
      return new Committed(me, id, false);
    }

    /** Journals nothing, and frees the locks. */
    @Override
    ParticipantTransaction onCancel(TxId same, Refused why) {
      super.onCancel(id, why);
      return new Aborted(me, id, false);
    }

    /** Aborts when the Prepare takes too long (§12.4). */
    @Override
    ParticipantTransaction onTick() {
      Optional<Refused> why = log.setup.whyNotWait(me.self, client, since);
      return why.isPresent() ? onCancel(id, why.get()) : this;
    }

    /** Answers a Read or a Lock for which nobody is in the way any more. */
    void grant(Request request) {
      Map<String, byte[]> rows = Map.of();
      int limit = 0;
      if (request instanceof Read read) {
        reads.putIfAbsent(read.range(), me.control.version());
        rows = read.range().in(log.state().rows());
        limit = read.limit();
      }
      Answer answer = RowPages.granted(ticket, rows, limit, log.setup.settings());
      if (answer instanceof Granted) {
        log.replyAtOnce(request.caller(), answer);
      } else {
        log.reply(request.caller(), answer);
      }
    }

    private ParticipantTransaction abortAsStale() {
      String why = "what it has read at " + me.self.name() + " has changed";
      return onCancel(id, new Refused(Reason.CONFLICT, why));
    }
  }

  /**
   * The participant has voted Yes, and is in doubt. It keeps the locks, also over a crash, and
   * blocks until the coordinator has decided (§12.4).
   */
  static final class Prepared extends ParticipantTransaction {
    private final TxEvent.Prepared vote;

    Prepared(TableParticipant me, TxEvent.Prepared vote) {
      super(me);
      this.vote = vote;
    }

    /** Journals Finished, which applies the writes, before the Ack (§12.3). */
    @Override
    ParticipantTransaction onCommit(Commit commit) {
      return finish(true, false).onCommit(commit);
    }

    /** Journals Finished, and sends nothing. */
    @Override
    ParticipantTransaction onAbort(TxId id) {
      return finish(false, false).onAbort(id);
    }

    /** Journals Finished, as an operator's decision, before the operator's answer. */
    @Override
    ParticipantTransaction onResolve(boolean commit) {
      return finish(commit, true);
    }

    @Override
    ParticipantTransaction onPrepare(Prepare again) {
      return sendYes();
    }

    @Override
    ParticipantTransaction onCancel(TxId id, Refused why) {
      return this; // the coordinator may have committed
    }

    /** There is no time limit after a Yes, so it can only ask again. */
    @Override
    ParticipantTransaction onTick() {
      return inquire(vote.id());
    }

    Unfinished describe() {
      return new Unfinished(
          vote.id(), false, vote.sinceMillis(), List.of(log.setup.coordinator().name()));
    }

    private Prepared sendYes() {
      tell(new Yes(vote.id(), me.self.name(), false, XaSession.NO_RECEIPT));
      return this;
    }

    private Decided finish(boolean commit, boolean byOperator) {
      TxId id = vote.id();
      if (commit) {
        me.control.beforeWriting(vote.writes(), vote.timestamp());
        me.feed(id, vote.writes());
      }
      log.recordLazily(new Finished(id, commit, byOperator));
      if (byOperator) {
        log.hurry();
      }
      me.control.release(id);
      return Decided.of(me, id, commit, byOperator);
    }
  }

  /**
   * The transaction holds no locks. The participant forgets it at once, unless an operator has
   * decided: then it waits for the coordinator's decision, to compare the two.
   */
  abstract static sealed class Decided extends ParticipantTransaction {
    final boolean byOperator;
    private final TxId id;

    private Decided(TableParticipant me, TxId id, boolean byOperator) {
      super(me);
      this.id = id;
      this.byOperator = byOperator;
    }

    static Decided of(TableParticipant me, TxId id, boolean commit, boolean byOperator) {
      return commit ? new Committed(me, id, byOperator) : new Aborted(me, id, byOperator);
    }

    abstract boolean agreesWith(boolean commit);

    /** Journals Forgotten before the Ack of a Commit. */
    final Unknown onCoordinatorsDecision(boolean commit) {
      log.record(new Forgotten(id));
      if (!agreesWith(commit)) {
        LOG.error(
            "{} is not atomic: the coordinator says {}, and an operator has done the opposite at {}",
            id,
            commit ? "commit" : "abort",
            me.self.name());
      }
      return me.unknown;
    }

    @Override
    final ParticipantTransaction onTick() {
      return inquire(id);
    }
  }

  /** The writes are in the rows. */
  static final class Committed extends Decided {
    private Committed(TableParticipant me, TxId id, boolean byOperator) {
      super(me, id, byOperator);
    }

    @Override
    boolean agreesWith(boolean commit) {
      return commit;
    }
  }

  /** The rows are as they were. */
  static final class Aborted extends Decided {
    private Aborted(TableParticipant me, TxId id, boolean byOperator) {
      super(me, id, byOperator);
    }

    @Override
    boolean agreesWith(boolean commit) {
      return !commit;
    }
  }

  // ---- what a state does unless it says otherwise

  /** Votes No, as the participant does not have the work that the Prepare is about (§12.4). */
  ParticipantTransaction onPrepare(Prepare ask) {
    tell(new No(ask.id(), me.self.name(), me.ended.why(ask.id(), me.self)));
    return this;
  }

  /**
   * Acknowledges a Commit that it has carried out, however long ago (§12.4). Work that a late
   * request has begun since then is aborted.
   */
  ParticipantTransaction onCommit(Commit commit) {
    ParticipantTransaction next = onCancel(commit.id(), Ended.IN_ORDER);
    log.acknowledge(new Ack(commit.id(), me.self.name(), false));
    return next;
  }

  ParticipantTransaction onAbort(TxId id) {
    return onCancel(id, Ended.IN_ORDER);
  }

  /** Notes the end, so that a late request takes no locks. */
  ParticipantTransaction onCancel(TxId id, Refused why) {
    endWork(id, why);
    me.control.release(id);
    return this;
  }

  /** Repeats the outcome for a client that has missed it. */
  ParticipantTransaction onCommitAlone(CommitAlone ask) {
    Refused ifAborted = me.ended.why(ask.id(), me.self);
    log.reply(
        ask.caller(), log.state().recent().outcome(ask.id(), ask.branch().ticket(), ifAborted));
    return this;
  }

  ParticipantTransaction onWork(TxId id, Caller caller) {
    return this;
  }

  ParticipantTransaction onResolve(boolean commit) {
    return this;
  }

  ParticipantTransaction onTick() {
    return this;
  }

  final void endWork(TxId id, Refused why) {
    me.ended.add(id, why);
    me.control.refuseWaiting(id, why);
  }

  final ParticipantTransaction inquire(TxId id) {
    if (me.inquiries.admit()) {
      tell(new Inquire(id, me.self));
    }
    return this;
  }

  final void tell(TxMessage message) {
    log.send(log.setup.coordinator(), message);
  }
}
