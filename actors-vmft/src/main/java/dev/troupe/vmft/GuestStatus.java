package dev.troupe.vmft;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * A guest, as its nodes have last reported it.
 *
 * @param program the SHA-256 of its file, in hexadecimal
 * @param epoch rises whenever one copy wins the right to go on alone
 * @param primary the node of the copy that serves
 * @param backup the node of the other copy, from the moment when it is chosen
 * @param detail one line for people: what is being compiled or copied and how far that is, what the
 *     guest waits for, or why it has ended; empty if there is nothing to say
 * @param gateways those of the nodes that are up
 * @param takeovers how often a backup has become the primary, moves included
 * @param divergences how often a backup was replaced because it differed; should be 0
 * @param checkpointTime when the newest checkpoint on a node that is up was taken
 * @param needsAttention it has failed, has exited with a code other than 0, cannot start or write
 *     its checkpoints, has no copy on a node that is up, or has clients and has never asked for
 *     one; the detail says which
 */
@Growing
public record GuestStatus(
    GuestSpec spec,
    String program,
    State state,
    long epoch,
    Optional<String> primary,
    Optional<String> backup,
    String detail,
    List<Endpoint> gateways,
    Figures figures,
    long takeovers,
    long divergences,
    Optional<Instant> checkpointTime,
    boolean needsAttention)
    implements KryoMessage {

  /** What a client of the guest can expect. */
  public enum State {
    /** Its program is being fetched, compiled or started, or its checkpoint read. */
    STARTING,
    /** It serves without a backup. */
    ALONE,
    /** It serves, while a backup compiles the program or receives the memory. */
    COPYING,
    /** It serves, and survives the loss of one node. */
    PROTECTED,
    /** No copy serves now. Clients wait, and keep their connections. */
    UNAVAILABLE,
    /** Its copies are writing their checkpoints. */
    STOPPING,
    /** It was stopped, and can go on. */
    STOPPED,
    /** It has ended by itself. */
    EXITED,
    /** It has crashed, or both copies were lost. */
    FAILED
  }

  /**
   * Where clients connect.
   *
   * @param port 0 if the node cannot listen
   * @param problem why the port is not the one that was asked for; else empty
   */
  public record Endpoint(String node, String host, int port, String problem)
      implements KryoMessage {}

  /**
   * What the primary measures. The totals begin anew with each primary.
   *
   * @param lagMillis how far the backup's execution is behind
   * @param logBytesPerSecond over the last second
   * @param logBytes sent to backups, without the copies of the memory
   * @param inputBytes received from clients
   * @param copiedBytes of the memory, sent to the present backup
   * @param pauseMillis for how long the guest stood still for the last copy
   */
  public record Figures(
      long lagMillis,
      long logBytesPerSecond,
      long logBytes,
      long inputBytes,
      long memoryBytes,
      long copiedBytes,
      long pauseMillis,
      int connections)
      implements KryoMessage {
    @InternalApi public static final Figures NONE = new Figures(0, 0, 0, 0, 0, 0, 0, 0);
  }

  /** The guest's name. */
  public String name() {
    return spec.name();
  }

  /** Whether it answers clients. */
  public boolean isServing() {
    return state == State.ALONE || state == State.COPYING || state == State.PROTECTED;
  }

  /** Whether it serves, with a backup if it is to have one. */
  public boolean isReady() {
    return state == (spec.hasBackup() ? State.PROTECTED : State.ALONE);
  }

  /** The gateway of a node. */
  public Optional<Endpoint> gateway(String node) {
    return gateways.stream().filter(gateway -> gateway.node().equals(node)).findFirst();
  }
}
