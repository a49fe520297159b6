package dev.troupe.tx.resource;

import dev.troupe.net.Address;
import dev.troupe.net.Failures;
import dev.troupe.net.ResendBackoff;
import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.Resolution;
import dev.troupe.tx.TxException;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.Unfinished;
import dev.troupe.tx.XaDatabase;
import dev.troupe.tx.protocol.TxMessage.Ack;
import dev.troupe.tx.protocol.TxMessage.Commit;
import dev.troupe.tx.protocol.TxMessage.Inquire;
import dev.troupe.tx.protocol.TxMessage.No;
import dev.troupe.tx.protocol.TxMessage.Prepare;
import dev.troupe.tx.protocol.TxMessage.Refused;
import dev.troupe.tx.protocol.TxMessage.Report;
import dev.troupe.tx.protocol.TxMessage.Ticket;
import dev.troupe.tx.protocol.TxMessage.Yes;
import dev.troupe.tx.site.Ended;
import dev.troupe.tx.xa.BranchXid;
import dev.troupe.tx.xa.HeuristicException;
import dev.troupe.tx.xa.XaBranch;
import dev.troupe.tx.xa.XaSession;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The state of one transaction at a {@code Resource} (§12.3, §12.4). Each {@code on...} method is a
 * transition, and returns the next state. The resource takes the place of a journal, so each write
 * of a table is here a state that waits for a call.
 *
 * <pre>
 * Working -Prepare-&gt; Preparing -&gt; Prepared -Commit or Abort-&gt; Committing or Aborting -&gt; Unknown
 * Committing or Aborting -by an operator-&gt; Resolved -the same decision-&gt; Unknown
 * Committing, Aborting or Resolved -another outcome-&gt; Heuristic -Forget-&gt; Forgetting -&gt; Unknown
 * </pre>
 */
abstract sealed class ResourceTransaction {
  final ResourceManager me;
  final TxId id;

  private ResourceTransaction(ResourceManager me, TxId id) {
    this.me = me;
    this.id = id;
  }

  /** The transaction has not begun here, has ended, or was lost in a crash. */
  static final class Unknown extends ResourceTransaction {
    Unknown(ResourceManager me, TxId id) {
      super(me, id);
    }

    /**
     * Acknowledges a Commit that it has carried out (§12.4). A database is asked first, as the
     * branch may have been ended by somebody else, or missed by the scans.
     */
    @Override
    ResourceTransaction onCommit(Commit commit) {
      if (me.database().isPresent() && !me.isSettled(id)) {
        return new Prepared(me, id, null).onCommit(commit);
      }
      return acknowledge(false);
    }
  }

  /** Has what a transaction keeps from one state to the next. */
  abstract static sealed class Open extends ResourceTransaction {
    final Ticket ticket;

    /** Null unless a scan of the database has found the branch. */
    final BranchXid found;

    /** Null unless an operator has decided. */
    Resolution guess;

    private Open(ResourceManager me, TxId id, BranchXid found) {
      super(me, id);
      this.ticket = new Ticket(me.setup.random().nextLong(), 0);
      this.found = found;
    }

    private Open(Open before) {
      super(before.me, before.id);
      this.ticket = before.ticket;
      this.found = before.found;
      this.guess = before.guess;
    }

    @Override
    boolean follows(Resolution how) {
      return guess == how;
    }

    final boolean isSurelyOwn() {
      return found == null || me.ownership.isOwn(found.mark());
    }

    final Heuristic heuristic(boolean commit, String what) {
      HeuristicOutcome outcome =
          new HeuristicOutcome(id, me.self.name(), commit, me.setup.clock().wallMillis(), what);
      me.log().error("heuristic outcome: {}", outcome);
      return new Heuristic(this, outcome).report();
    }
  }

  /** The client uses the resource. The participant has not voted, so it may abort alone. */
  static final class Working extends Open {
    private final Address client;
    private final long since;

    Working(ResourceManager me, TxId id, Address client) {
      super(me, id, null);
      this.client = client;
      this.since = me.setup.now();
    }

    @Override
    ResourceTransaction onPrepare(Prepare ask) {
      if (!ticket.equals(ask.branch().ticket())) {
        return voteNo();
      }
      me.call(id, () -> me.resource.prepare(id));
      return new Preparing(this);
    }

    @Override
    ResourceTransaction onCancel(Refused why) {
      super.onCancel(why);
      return new Aborting(this).call();
    }

    /** Aborts when the Prepare takes too long (§12.4). */
    @Override
    ResourceTransaction onTick() {
      Optional<Refused> why = me.setup.whyNotWait(me.self, client, since);
      return why.isPresent() ? onCancel(why.get()) : this;
    }
  }

  /** The resource makes the transaction durable. The Yes waits for that (§12.4). */
  static final class Preparing extends Open {
    private Preparing(Working before) {
      super(before);
    }

    @Override
    ResourceTransaction onReturned(Object vote, Throwable failure) {
      if (Objects.equals(vote, true)) {
        return new Prepared(this).voteYes();
      }
      String cause = failure == null ? "" : ": " + TxException.describe(failure);
      boolean passes =
          Failures.cause(failure) instanceof TxException typed && typed.reason().passes();
      me.ended.add(
          id,
          new Refused(
              passes ? Reason.CONFLICT : Reason.REFUSED, me.self.name() + " has voted No" + cause));
      return new Aborting(this).call().voteNo();
    }

    @Override
    ResourceTransaction onPrepare(Prepare again) {
      return this;
    }
  }

  /** The transaction is in doubt, and blocks until the coordinator has decided (§12.4). */
  static final class Prepared extends Open {
    private final long sinceMillis;

    /** For a branch that an earlier incarnation has prepared. */
    Prepared(ResourceManager me, TxId id, BranchXid found) {
      super(me, id, found);
      this.sinceMillis = id.bornMillis();
    }

    private Prepared(Preparing before) {
      super(before);
      this.sinceMillis = me.setup.clock().wallMillis();
    }

    @Override
    ResourceTransaction onCommit(Commit commit) {
      return end(true, commit.receipt());
    }

    @Override
    ResourceTransaction onAbort() {
      super.onAbort();
      return end(false, XaSession.NO_RECEIPT);
    }

    @Override
    ResourceTransaction onResolve(Resolution how) {
      guess = how;
      return end(how == Resolution.COMMIT, XaSession.NO_RECEIPT);
    }

    @Override
    ResourceTransaction onPrepare(Prepare again) {
      return ticket.equals(again.branch().ticket()) ? voteYes() : voteNo();
    }

    @Override
    ResourceTransaction onTick() {
      return inquire();
    }

    Unfinished describe() {
      return new Unfinished(id, false, sinceMillis, List.of(me.setup.coordinator().name()));
    }

    private Prepared voteYes() {
      long receipt = me.database().map(xa -> xa.receipt(id)).orElse(XaSession.NO_RECEIPT);
      me.tell(new Yes(id, me.self.name(), false, receipt));
      return this;
    }

    /** A branch that may be another coordinator's is not missed at an abort. */
    private Ending end(boolean commit, long receipt) {
      boolean seenPrepared = found != null && (commit || isSurelyOwn());
      me.database().ifPresent(xa -> xa.expect(id, seenPrepared, receipt));
      return (commit ? new Committing(this) : new Aborting(this)).call();
    }
  }

  /** The participant waits for a call that has to succeed, and repeats it after a failure. */
  abstract static sealed class Ending extends Open {
    private final ResendBackoff backoff = new ResendBackoff();
    private boolean calling;

    private Ending(Open before) {
      super(before);
    }

    abstract CompletionStage<?> askResource();

    abstract ResourceTransaction onSuccess(Object value);

    final Ending call() {
      calling = true;
      me.call(id, this::askResource);
      return this;
    }

    @Override
    final ResourceTransaction onReturned(Object value, Throwable failure) {
      calling = false;
      if (failure == null) {
        return onSuccess(value);
      } else if (Failures.cause(failure) instanceof HeuristicException other) {
        return heuristic(this instanceof Committing, other.getMessage());
      }
      me.complain("end " + id, failure);
      return this;
    }

    @Override
    final ResourceTransaction onTick() {
      return calling || !backoff.tick() ? this : call();
    }
  }

  /** The resource commits. The Ack waits for that (§12.4). */
  static final class Committing extends Ending {
    private Committing(Prepared before) {
      super(before);
    }

    @Override
    CompletionStage<?> askResource() {
      return me.resource.commit(id);
    }

    @Override
    ResourceTransaction onSuccess(Object value) {
      return guess != null
          ? new Resolved(this)
          : acknowledge(value == XaBranch.Ending.PRESUMED_COMMITTED);
    }

    @Override
    boolean follows(Resolution how) {
      return how == Resolution.COMMIT;
    }
  }

  /** The resource rolls back. No message waits for that. */
  static final class Aborting extends Ending {
    private Aborting(Open before) {
      super(before);
    }

    @Override
    CompletionStage<?> askResource() {
      return me.resource.abort(id);
    }

    @Override
    ResourceTransaction onSuccess(Object value) {
      return guess != null ? new Resolved(this) : me.forget(id, false);
    }

    @Override
    boolean follows(Resolution how) {
      return how == Resolution.ABORT;
    }
  }

  /** An operator has ended the branch. The participant compares that with the real decision. */
  static final class Resolved extends Open {
    private Resolved(Ending before) {
      super(before);
    }

    @Override
    ResourceTransaction onCommit(Commit commit) {
      return guess == Resolution.ABORT
          ? heuristic(true, "an operator has aborted it there")
          : acknowledge(false);
    }

    @Override
    ResourceTransaction onAbort() {
      super.onAbort();
      if (me.ownership.coordinator().isEmpty()) {
        return this;
      }
      return guess == Resolution.COMMIT && isSurelyOwn()
          ? heuristic(false, "an operator has committed it there")
          : me.forget(id, false);
    }

    @Override
    ResourceTransaction onTick() {
      return inquire();
    }
  }

  /**
   * The branch has not ended as decided. No Ack leaves before the coordinator has that on record.
   */
  static final class Heuristic extends Open {
    final HeuristicOutcome outcome;
    private final ResendBackoff backoff = new ResendBackoff();

    private Heuristic(Open before, HeuristicOutcome outcome) {
      super(before);
      this.outcome = outcome;
    }

    @Override
    ResourceTransaction onForget() {
      return new Forgetting(this).call();
    }

    @Override
    ResourceTransaction onTick() {
      return backoff.tick() ? report() : this;
    }

    private Heuristic report() {
      me.ownership.coordinator().ifPresent(any -> me.tell(new Report(outcome, me.self)));
      return this;
    }
  }

  /** A database drops its own record of the heuristic outcome. */
  static final class Forgetting extends Ending {
    private final boolean wasToCommit;

    private Forgetting(Heuristic before) {
      super(before);
      this.wasToCommit = before.outcome.committed();
    }

    @Override
    CompletionStage<?> askResource() {
      Optional<XaDatabase> database = me.database();
      return database.isPresent()
          ? database.get().forget(id)
          : CompletableFuture.completedFuture(id);
    }

    @Override
    ResourceTransaction onSuccess(Object value) {
      return me.forget(id, wasToCommit);
    }
  }

  // ---- what a state does unless it says otherwise

  ResourceTransaction onPrepare(Prepare ask) {
    return voteNo();
  }

  ResourceTransaction onCommit(Commit commit) {
    return this;
  }

  ResourceTransaction onAbort() {
    return onCancel(Ended.IN_ORDER);
  }

  /** Notes the end, so that a late request does not begin the transaction again. */
  ResourceTransaction onCancel(Refused why) {
    me.ended.add(id, why);
    return this;
  }

  ResourceTransaction onResolve(Resolution how) {
    return this;
  }

  ResourceTransaction onForget() {
    return this;
  }

  /** A call of the resource has ended. */
  ResourceTransaction onReturned(Object value, Throwable failure) {
    return this;
  }

  ResourceTransaction onTick() {
    return this;
  }

  /** Whether the transaction ends, or has ended, as an operator asks. */
  boolean follows(Resolution how) {
    return false;
  }

  final ResourceTransaction inquire() {
    if (me.inquiries.admit()) {
      me.tell(new Inquire(id, me.self));
    }
    return this;
  }

  final ResourceTransaction voteNo() {
    me.tell(new No(id, me.self.name(), me.ended.why(id, me.self)));
    return this;
  }

  final Unknown acknowledge(boolean presumed) {
    me.tell(new Ack(id, me.self.name(), presumed));
    return me.forget(id, true);
  }
}
