package dev.troupe.frangipani.petal;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Address;
import dev.troupe.net.Bulk;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** What clients, servers and the manager tell each other. A {@link PetalMap} is a message, too. */
@InternalApi
public interface PetalMessage extends KryoMessage, ServerCommand, ManagerCommand {

  /** The manager's name in the network and in the journal. */
  String MANAGER = "petal-manager";

  // Client and server.

  /** Any server answers with its map, if that is later. */
  record GetMap(Address from, long known) implements PetalMessage {}

  /**
   * To the primary of a partition. A client has one write under way there, and numbers rise, so the
   * primary knows a late duplicate by one number.
   */
  record Request(Address from, long session, long number, long epoch, int partition, Access access)
      implements PetalMessage, Bulk {
    @Override
    public boolean carriesData() {
      return access instanceof Write write && !write.puts().isEmpty();
    }
  }

  /** What a request asks for. */
  sealed interface Access extends KryoMessage {}

  /** The reply has the first blocks, as many as fit. */
  record Read(long generation, List<Long> blocks) implements Access {}

  /** The reply names the first committed blocks of the range, and the rest of the range. */
  record Scan(long generation, KeyRange range) implements Access {}

  /**
   * Each block is atomic, the whole is not.
   *
   * @param bundle present if it is one of several parts that were sent together
   */
  @Growing
  record Write(long lease, List<Cut> cuts, List<Put> puts, Optional<Bundle> bundle)
      implements Access {}

  /** How a request has ended. */
  enum Outcome implements KryoMessage {
    DONE,
    LEASE_OVER,
    NO_SPACE,
    NO_SNAPSHOT
  }

  /**
   * Of a primary.
   *
   * @param room bytes that the fullest server of the partition can still take
   * @param used bytes of one copy of the partition
   */
  record Reply(
      long session,
      long number,
      long epoch,
      int partition,
      Outcome outcome,
      List<Version> versions,
      Optional<KeyRange> rest,
      long room,
      long used)
      implements PetalMessage, Bulk {
    @Override
    public boolean carriesData() {
      return Version.haveBytes(versions);
    }
  }

  // Primary and members.

  /**
   * A primary has one order under way, so a member may repeat the last and ignores earlier ones.
   */
  record Order(Address from, long epoch, int partition, long number, Task task)
      implements PetalMessage, Bulk {
    @Override
    public boolean carriesData() {
      return task instanceof Apply apply && Version.haveBytes(apply.versions());
    }
  }

  /** What an order asks for. */
  sealed interface Task extends KryoMessage {}

  /**
   * Answered when durable. Without versions it confirms that the member is still in the epoch.
   *
   * @param bundle of the client's write
   */
  @Growing
  record Apply(List<Version> versions, Optional<Bundle> bundle) implements Task {
    public Apply(List<Version> versions) {
      this(versions, Optional.empty());
    }
  }

  /** For each stripe that has anything, the XOR of its stamps. */
  record Digest() implements Task {}

  /** The first versions of a range, without bytes. */
  record Index(KeyRange range) implements Task {}

  /** The same versions, with the member's bytes. */
  record Fetch(List<Version> versions) implements Task {}

  /** Of a member. */
  record Result(
      long disk,
      long epoch,
      int partition,
      long number,
      List<Version> versions,
      Map<Integer, Long> digests,
      long free)
      implements PetalMessage, Bulk {
    @Override
    public boolean carriesData() {
      return Version.haveBytes(versions);
    }
  }

  // Manager.

  /**
   * Of a server whose disk answers.
   *
   * @param epoch of its map; until it has one, that under which it has last written
   * @param settled the partitions of which it is the primary, and that have nothing to copy or
   *     sweep
   * @param unreached the members that have not answered its primaries for long
   */
  record Heartbeat(
      Server server, long epoch, List<Integer> settled, List<Long> unreached, long used, long free)
      implements PetalMessage {}

  /** The manager makes no map, because the servers of these nodes know later ones. */
  record ManagerBehind(List<String> nodes) implements PetalMessage {}

  /** A server refuses a map whose generation would hide its versions of this one. */
  record HasGeneration(long generation) implements PetalMessage {}

  /** Asks that Petal refuse the writes of leases that are over. */
  record Fence(Address from, Leases leases) implements PetalMessage {}

  /** Every replica refuses them now. */
  record FenceSet(Leases leases) implements PetalMessage {}

  /** Repeated until the map shows the snapshot. */
  record TakeSnapshot(Snapshot snapshot) implements PetalMessage {}

  /** Repeated until the map lacks it. */
  record DeleteSnapshot(Snapshot snapshot) implements PetalMessage {}
}
