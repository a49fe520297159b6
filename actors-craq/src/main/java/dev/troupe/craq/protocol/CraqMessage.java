package dev.troupe.craq.protocol;

import dev.troupe.craq.CraqAdmin.Page;
import dev.troupe.craq.CraqStatus;
import dev.troupe.craq.CraqStatus.State;
import dev.troupe.craq.Item;
import dev.troupe.craq.Key;
import dev.troupe.craq.Result;
import dev.troupe.craq.protocol.Write.Totals;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Bulk;
import java.util.List;
import java.util.Optional;

/** What routers, members, servers and the manager say to each other. */
public interface CraqMessage extends KryoMessage {
  /** A message with more data takes the data connection, so that no lease waits behind it. */
  int BULK_BYTES = 64 << 10;

  /** About what it takes of the heap. */
  default long size() {
    return Write.OVERHEAD;
  }

  /** A member drops a message of an older epoch, and keeps one of a newer epoch for later. */
  sealed interface ToMember extends CraqMessage, MemberInput {
    long epoch();
  }

  sealed interface ToManager extends CraqMessage, ManagerInput {}

  sealed interface ToServer extends CraqMessage, ServerInput {}

  /** To the head. */
  record Request(long epoch, Caller caller, Command command) implements ToMember, Bulk {
    @Override
    public long size() {
      return command.size();
    }

    @Override
    public boolean carriesData() {
      return size() > BULK_BYTES;
    }
  }

  /** To any member. */
  record Read(long epoch, Caller caller, Key key) implements ToMember {}

  /** To the tail. */
  record Scan(long epoch, Caller caller, Optional<Key> after) implements ToMember {}

  /** To the successor: writes that are on the disks of all members before it, in their order. */
  record Forward(long epoch, List<Write> writes, boolean carriesData) implements ToMember, Bulk {
    @Override
    public long size() {
      return Write.size(writes);
    }
  }

  /** To the successor: writes that may still be lost, in the term of the write before them. */
  record Offer(long epoch, List<Write> writes) implements ToMember {
    @Override
    public long size() {
      return Write.size(writes);
    }
  }

  /**
   * To the successor, on the path of the writes before it: has it all up to {@code sent}? It also
   * confirms that those are on the disks of all members before it.
   *
   * @param term of the write {@code sent}
   * @param quiet whether only a lack is answered
   */
  @Growing
  record Poll(
      long epoch,
      long serial,
      long sent,
      boolean carriesData,
      long term,
      long committed,
      boolean quiet)
      implements ToMember, Bulk {}

  /**
   * To the predecessor.
   *
   * @param last the last confirmed write
   * @param lacking the serial of a poll that has shown lost writes, or 0
   */
  @Growing
  record Ack(long epoch, long last, long durable, long committed, long lacking)
      implements ToMember {}

  /** To the tail: CRAQ's version query (§2.3). */
  record AskVersion(long epoch, String node, long id) implements ToMember {}

  /** Writes are numbered through the chain, so one number tells the version of every key. */
  record Version(long epoch, long id, long committed) implements ToMember {}

  /**
   * From the joiner to the tail.
   *
   * @param committed the last write that it has; -1 at its start
   * @param after the last key that it has copied
   * @param known the page that it has behind that key, without values; empty when all are copied
   */
  record Fetch(long epoch, long id, long committed, Optional<Key> after, Optional<Page> known)
      implements ToMember, Bulk {
    @Override
    public long size() {
      return Write.OVERHEAD * (1L + known.map(page -> page.entries().size()).orElse(0));
    }

    @Override
    public boolean carriesData() {
      return size() > BULK_BYTES;
    }
  }

  /**
   * To the joiner.
   *
   * @param start the state to begin with, in the first answer
   * @param writes those behind the joiner's; null if the tail has not kept them
   * @param page how the next one differs from the joiner's, after those writes
   * @param committed the tail's number
   */
  record Fetched(
      long epoch,
      long id,
      Optional<SavedLog> start,
      List<Write> writes,
      Optional<Page> page,
      long committed)
      implements ToMember, Bulk {}

  /** To a router; the chain is {@code Router.MANAGER} in the answer to an order. */
  record Reply(int chain, long session, long number, Answer answer)
      implements CraqMessage, RouterInput, Bulk {
    @Override
    public long size() {
      if (answer instanceof Done done) {
        return Write.OVERHEAD + (done.item() == null ? 0L : done.item().value().length);
      }
      return answer instanceof Described ? BULK_BYTES : Write.OVERHEAD;
    }

    @Override
    public boolean carriesData() {
      return answer instanceof Scanned
          || (answer instanceof Done done
              && done.item() != null
              && done.item().value().length > BULK_BYTES);
    }
  }

  /** The small messages of all chains from one node to another, in their order. */
  record Batch(String from, List<Part> parts) implements CraqMessage {
    public record Part(String actor, CraqMessage message) {}
  }

  sealed interface Answer {}

  /** The item is null if there is none or none was wanted, and the result is null for a read. */
  record Done(Result result, Item item) implements Answer {}

  /** The item has expired by this member's clock, and only the head's clock counts. */
  record AskHead() implements Answer {}

  /** The request was done before, and the item that it has read is overwritten. */
  record Forgotten() implements Answer {}

  record Scanned(Page page) implements Answer {}

  record Described(CraqStatus status) implements Answer {}

  /** What a member wants the manager to act on. */
  enum Sign {
    NONE,
    CAUGHT_UP,
    COPY_FAILED,
    SUCCESSOR_STALLED
  }

  /** A member's state in one epoch, and the numbers of its {@code ChainLog}. */
  record Report(
      long epoch, State state, Sign sign, long last, long durable, long committed, Totals totals) {
    public static final Report NONE = new Report(0, State.REMOVED, Sign.NONE, 0, 0, 0, Totals.NONE);

    public boolean hasCopy() {
      return state == State.JOINING ? sign == Sign.CAUGHT_UP : state != State.REMOVED;
    }
  }

  /**
   * Asks for a lease.
   *
   * @param cluster the one to which the node's store belongs, or 0
   * @param incarnation drawn at the server's start
   * @param sentAt by the sender's monotonic clock
   * @param version of the configuration that it has
   * @param leased whether it has a lease, which shows that it hears the manager
   * @param urgent whether a report has changed that the manager may wait for
   * @param reports by chain
   * @param newestVersion of a configuration that its store has ever seen
   * @param fingerprint of that configuration, or 0
   */
  @Growing
  record Heartbeat(
      String node,
      long storage,
      long cluster,
      long incarnation,
      long sentAt,
      long version,
      boolean leased,
      boolean holdsChains,
      boolean full,
      boolean urgent,
      List<Report> reports,
      long newestVersion,
      int fingerprint)
      implements ToManager {}

  /**
   * A lease, which counts from the heartbeat's start.
   *
   * @param configuration unless the node has it
   * @param full the nodes without space
   */
  record Grant(
      long incarnation,
      long sentAt,
      long nanos,
      Optional<Configuration> configuration,
      List<String> full)
      implements ToServer {}

  /**
   * In place of a {@link Grant}.
   *
   * @param recalls whether the manager wants the node's newest configuration
   */
  record Denied(String why, boolean recalls) implements ToServer {}

  /** For a manager that is older than the node. */
  record Recalled(String node, Configuration configuration) implements ToManager {}

  /** Spares the nodes the wait for their next heartbeat. */
  record Reconfigured(Configuration configuration) implements ToServer {}

  /** From an operator. */
  record Order(Caller caller, Kind kind, String node) implements ToManager {
    public enum Kind {
      STATUS,
      DRAIN,
      UNDRAIN,
      ABANDON
    }
  }
}
