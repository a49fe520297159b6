package dev.troupe.vmft.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.net.Bulk;
import dev.troupe.vmft.GuestLog;
import dev.troupe.vmft.GuestSpec;
import dev.troupe.vmft.GuestStatus;
import dev.troupe.vmft.GuestStatus.Endpoint;
import dev.troupe.vmft.GuestStatus.Figures;
import dev.troupe.vmft.VmException;
import dev.troupe.vmft.machine.ListenerUse;
import dev.troupe.vmft.machine.Machine;
import dev.troupe.vmft.protocol.Guest.CopyId;
import dev.troupe.vmft.protocol.Guest.Phase;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** What the participants say to each other. Any message may be lost, late or doubled. */
@SuppressWarnings("ArrayRecordComponent")
public interface VmMessage extends KryoMessage {

  interface ToCopy extends VmMessage, CopyInput {}

  interface ToGateway extends VmMessage, GatewayInput {}

  interface ToArbiter extends VmMessage, ArbiterInput {}

  interface ToHypervisor extends VmMessage, HypervisorInput {}

  interface ToLibrary extends VmMessage, LibraryInput {}

  /**
   * A stretch of the log channel; without entries a heartbeat.
   *
   * @param from the number of its first byte
   * @param protectedFrom output is held back for all that the log has beyond this number
   */
  record Log(long epoch, long from, List<byte[]> entries, long protectedFrom)
      implements ToCopy, Bulk {
    @Override
    public boolean carriesData() {
      return !entries.isEmpty();
    }
  }

  /**
   * How many bytes of the log the backup has, and how many it has executed.
   *
   * @param revision {@link Machine#REVISION}, without which a primary of cluster version 6 would
   *     behave as revision 0
   */
  @Growing
  record Ack(
      long epoch, Stage stage, long received, long replayed, boolean isHeartbeat, int revision)
      implements ToCopy, Bulk {
    public Ack(long epoch, Stage stage, long received, long replayed, boolean isHeartbeat) {
      this(epoch, stage, received, replayed, isHeartbeat, Machine.REVISION);
    }

    @Override
    public boolean carriesData() {
      return !isHeartbeat;
    }
  }

  /**
   * A stretch of the stream between a gateway and the primary, in either direction.
   *
   * @param node the sender's
   * @param from the number of its first byte
   * @param acknowledged the bytes of the other direction that need not be sent again
   */
  record Segment(
      long epoch, String node, long session, long from, List<Packet> packets, long acknowledged)
      implements ToCopy, ToGateway, Bulk {
    @Override
    public boolean carriesData() {
      return !packets.isEmpty();
    }
  }

  /** The sender has given this session up. */
  record Detached(long epoch, long session) implements ToCopy, ToGateway {}

  /** What a copy asks of the arbiter. The answer is the next {@link Records}. */
  sealed interface Petition extends ToArbiter {
    long guest();

    CopyId copy();

    long epoch();
  }

  /**
   * The test-and-set (§2.3).
   *
   * @param suspects the other copy has fallen silent
   */
  record Claim(long guest, CopyId copy, long epoch, boolean suspects) implements Petition {}

  record Ended(long guest, CopyId copy, long epoch, Phase phase, String reason)
      implements Petition {}

  record Diverged(long guest, CopyId copy, long epoch) implements Petition {}

  /** The state of a copy, as others see it. */
  enum Stage {
    STARTING,
    ALONE,
    COPYING,
    PROTECTED,
    REPLAYING,
    CLAIMING,
    SUSPENDING,
    SUSPENDED,
    /** Its node does not have it, and never will. */
    GONE
  }

  /**
   * A copy's news for the arbiter.
   *
   * @param listener from a primary only
   * @param checkpointProblem why its last periodic checkpoint has failed
   */
  @Growing
  record Report(
      long guest,
      CopyId copy,
      long epoch,
      Stage stage,
      String detail,
      Figures figures,
      Optional<ListenerUse> listener,
      Optional<String> checkpointProblem)
      implements KryoMessage, HypervisorInput {}

  /**
   * A node's heartbeat.
   *
   * @param version of the records that it has
   * @param gateways by guest
   * @param checkpoints the epoch of its newest one, by guest
   * @param checkpointTimes when that was taken, where known
   */
  @Growing
  record Heartbeat(
      String node,
      long incarnation,
      long version,
      int portOffset,
      List<Report> reports,
      SortedMap<Long, Endpoint> gateways,
      SortedMap<Long, Long> checkpoints,
      Map<Long, Instant> checkpointTimes)
      implements ToArbiter {}

  /** All guests, for one incarnation of a node. */
  record Records(long incarnation, long version, List<Guest> guests) implements ToHypervisor {}

  /**
   * A call of {@code Guests}.
   *
   * @param id drawn by the caller
   * @param text the program for {@code RUN}, or the node for {@code MOVE}
   * @param from for {@code LOGS}
   */
  record Order(
      long id,
      String caller,
      Kind kind,
      String name,
      Optional<GuestSpec> spec,
      String text,
      long from)
      implements ToArbiter {
    public enum Kind {
      RUN,
      LIST,
      STATUS,
      LOGS,
      MOVE,
      STOP,
      START,
      REMOVE,
      ABANDON,
      START_EMPTY,
      START_FROM_CHECKPOINT
    }
  }

  /** The arbiter passes an order for logs on to the primary's node. */
  record ReadLog(long guest, Order order) implements ToHypervisor {}

  sealed interface Answer extends VmMessage, ClientInput {
    long order();
  }

  record Described(long order, List<GuestStatus> guests) implements Answer {}

  record Logged(long order, GuestLog log) implements Answer {}

  record Refused(long order, VmException.Reason reason, String message) implements Answer {}

  record FetchProgram(String node, String program, int offset) implements ToLibrary {}

  record ProgramPiece(String program, int offset, int total, byte[] bytes)
      implements ToLibrary, Bulk {}
}
