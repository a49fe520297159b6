package dev.troupe.tx.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.tx.HeuristicOutcome;
import dev.troupe.tx.Resolution;
import dev.troupe.tx.Site;
import dev.troupe.tx.SiteCommand;
import dev.troupe.tx.TxException.Reason;
import dev.troupe.tx.TxId;
import dev.troupe.tx.Unfinished;
import java.util.List;
import java.util.Map;

/**
 * What clients, the coordinator and participants say. Each message may be lost, late or doubled.
 */
public sealed interface TxMessage extends KryoMessage, SiteCommand {

  /** Where the answer goes. A client repeats a request with the same number. */
  record Caller(Address address, long number) implements KryoMessage {}

  sealed interface Request extends TxMessage {
    Caller caller();
  }

  record Reply(long number, Answer answer) implements TxMessage {}

  sealed interface Answer extends KryoMessage {}

  record Done() implements Answer {}

  record Refused(Reason reason, String why) implements Answer {}

  /**
   * Stands for what a site holds of a transaction in memory. If the site loses that, a late request
   * gets another ticket, and the transaction cannot commit.
   *
   * @param number grows, also over restarts; the coordinator's is the transaction's timestamp
   * @param commits how many the site had decided by then
   */
  record Ticket(long number, long commits) implements Answer {}

  // ---- working (§12.2): client and participant

  /**
   * Locks, or notes, a range that is read. With {@code forUpdate} it is one key.
   *
   * @param limit the most rows of a page; 0 asks for all rows
   */
  @Growing
  record Read(Caller caller, TxId id, KeyRange range, boolean forUpdate, int limit)
      implements Request {}

  /** Locks the keys that will be written. A resource is enlisted without any. */
  record Lock(Caller caller, TxId id, List<String> keys) implements Request {}

  /** The ticket is null for a snapshot. {@code next} is the first key behind a page, or null. */
  @Growing
  record Granted(Ticket ticket, Map<String, byte[]> rows, String next) implements Answer {}

  @Growing
  record ReadAt(Caller caller, long timestamp, KeyRange range, int limit) implements Request {}

  /**
   * Locks an entity, and works out its next state. A client sends each step after the answer to the
   * one before.
   *
   * @param step 1 for the transaction's first at this entity
   * @param change null to read
   * @param next null, unless this repeats a step that the entity could not read, with its result
   * @param order null, unless it stands in the place of a read
   */
  @Growing
  record Change(
      Caller caller,
      TxId id,
      int step,
      String entityId,
      Payload change,
      Payload next,
      EntityOrder order)
      implements Request {}

  /**
   * The state as the transaction sees it; or else why the entity has not made the change.
   *
   * @param showsState a refusal comes with the state before the step, null if there is none yet
   * @param unread the entity's version of the application cannot read the change or the state
   * @param found whether an order has found what it is about
   */
  @Growing
  record Changed(
      Ticket ticket,
      Payload state,
      String refusal,
      boolean showsState,
      boolean unread,
      boolean found)
      implements Answer {}

  /**
   * Of a client, or of the search for deadlocks. It has no effect once the participant has voted.
   */
  record Cancel(TxId id, String why) implements TxMessage {}

  /** A participant's part of the wait-for graph. */
  record Waits(Site participant, Map<TxId, List<TxId>> edges) implements TxMessage {}

  // ---- client and coordinator

  /**
   * Answered with a {@link Ticket}.
   *
   * @param identify asks for the {@link Identity} instead
   * @param claim null, or else the Identity also grants this claim
   * @param recall null, or else an idempotency key, for which it asks for {@link Recalled} instead
   */
  @Growing
  record GetTimestamp(Caller caller, boolean identify, Claim claim, String recall)
      implements Request {
    public GetTimestamp(Caller caller) {
      this(caller, false, null, null);
    }
  }

  /** What the transaction that has committed with a key has returned; that may be null. */
  record Recalled(boolean committed, Payload result) implements Answer {}

  /** An idempotency key, with what a repeat is told. */
  record Keyed(String key, Payload result, long keepMillis) implements KryoMessage {}

  /**
   * Asks for the lease on an application's name.
   *
   * @param incarnation tells the process from others of that name
   * @param renews whether its last answer was a grant
   * @param ends gives the lease back
   */
  record Claim(String name, long incarnation, boolean renews, boolean ends)
      implements KryoMessage {}

  /** Another process has the lease, and has renewed it so long ago. */
  record NameHeld(long silentNanos) implements Answer {}

  /**
   * Tells a coordinator from all others, also of the same name, for as long as its journal lasts.
   *
   * @param ranWithout whether the journal is older than the identity, so that unmarked branches can
   *     be this coordinator's
   */
  record Identity(long number, boolean ranWithout) implements Answer {}

  /** Sent when the transaction has all its locks. */
  record Begin(Caller caller, TxId id) implements Request {}

  /** A value of null deletes. */
  record Write(String key, byte[] value) implements KryoMessage {}

  /** What a transaction does at one participant. */
  record Branch(Site site, Ticket ticket, List<Write> writes) implements KryoMessage {
    /** An entity has no rows, so one without a key and a value says that it is only read. */
    public static Branch readOnly(Site entity, Ticket ticket) {
      return new Branch(entity, ticket, List.of(new Write("", null)));
    }

    public boolean mayChangeEntity() {
      return site.isEntity() && writes.isEmpty();
    }
  }

  /** {@code keyed} may be null. */
  @Growing
  record Decide(Caller caller, TxId id, Ticket ticket, List<Branch> branches, Keyed keyed)
      implements Request {}

  /** For the only participant, which decides by itself. */
  record CommitAlone(Caller caller, TxId id, long timestamp, Branch branch) implements Request {}

  // ---- two-phase commit (§12.3)

  record Prepare(TxId id, long timestamp, Branch branch) implements TxMessage {}

  /**
   * A promise to commit.
   *
   * @param receipt by which a database can tell later how the branch has ended, or 0. The
   *     coordinator keeps it with the decision, since a resource's participant has no journal.
   */
  @Growing
  record Yes(TxId id, String participant, boolean readOnly, long receipt) implements TxMessage {}

  record No(TxId id, String participant, Refused why) implements TxMessage {}

  @Growing
  record Commit(TxId id, long receipt) implements TxMessage {}

  /** {@code presumed}: the branch was gone, and an earlier commit may have ended it. */
  @Growing
  record Ack(TxId id, String participant, boolean presumed) implements TxMessage {}

  record Abort(TxId id) implements TxMessage {}

  /** Only an entity answers an Abort: it may not be there to inquire. */
  record Aborted(TxId id, String participant) implements TxMessage {}

  record Inquire(TxId id, Site participant) implements TxMessage {}

  /** Repeated until the coordinator says {@link Forget}. */
  record Report(HeuristicOutcome outcome, Site participant) implements TxMessage {}

  /** The heuristic outcome is in the coordinator's journal. */
  record Forget(TxId id) implements TxMessage {}

  // ---- operators

  /**
   * Answered with {@link Listed}.
   *
   * @param awaited null, or else a committed transaction. A resource then answers Done instead,
   *     when it has carried that commit out.
   */
  @Growing
  record ListUnfinished(Caller caller, TxId awaited) implements Request {
    public ListUnfinished(Caller caller) {
      this(caller, null);
    }
  }

  @Growing
  record Listed(List<Unfinished> all, List<HeuristicOutcome> heuristics) implements Answer {}

  record Resolve(Caller caller, TxId id, Resolution how) implements Request {}

  record Dismiss(Caller caller, TxId id) implements Request {
    public Refused unknownAt(Site site) {
      return new Refused(Reason.REFUSED, site.name() + " keeps no heuristic outcome of " + id);
    }
  }
}
