package dev.troupe.gfs.client;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsClientWorld;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.Requester;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.net.Address;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/**
 * The client's side of the protocol (§2.4, §3): asks the master where things are, and the
 * chunkservers for the things themselves. {@code Gfs} is how applications use it. Every command is
 * answered within {@code troupe.gfs.client.time-limit}, a failure with a {@code GfsException}.
 */
public final class GfsClient {
  private GfsClient() {}

  /** What it is told. */
  public interface Command {}

  /**
   * Begins a plain file.
   *
   * @param session names it in what follows; any number that no other write has
   */
  public record BeginWrite(long session, String path, WriteOptions options, Requester by)
      implements Command {}

  /**
   * The next bytes, at most {@code GfsLimits.PIECE}; answered when all replicas have them, or at
   * once while the file may still go into a pack.
   */
  public record WritePiece(long session, byte[] bytes, ActorRef<StatusReply<Done>> replyTo)
      implements Command {}

  /** The file is complete: it gets its path. */
  public record EndWrite(long session, ActorRef<StatusReply<FileStatus>> replyTo)
      implements Command {}

  /** The file is not wanted any more, or was published. */
  public record ForgetWrite(long session) implements Command {}

  /**
   * Begins to append to a plain file; the rest is as after {@link BeginWrite}.
   *
   * @param fileId 0 for the file that has the path
   */
  public record BeginAppend(long session, String path, long fileId) implements Command {}

  /**
   * As {@link BeginWrite}, but {@link EndWrite} leaves the draft unpublished.
   *
   * @param mayPack whether a small file may go into a pack; see {@code PackRange.asDraft}
   */
  record BeginDraft(long session, String path, WriteOptions options, boolean mayPack)
      implements Command {}

  /** See {@code Gfs.truncate}. */
  public record Truncate(String path, long length, ActorRef<StatusReply<FileStatus>> replyTo)
      implements Command {}

  /** Appends a record, and answers by callback: an actor would cost more than the append. */
  public record Append(String path, ByteString record, Consumer<StatusReply<Done>> replyTo)
      implements Command {}

  /**
   * Asks the master about a path, by a request that is made with the client's address and a number.
   */
  public record Ask(
      String path,
      BiFunction<Address, Long, ? extends MasterRequest> request,
      Consumer<StatusReply<Answer>> replyTo)
      implements Command {}

  /** Reads a piece of a chunk. */
  record ReadPiece(ReadPieces.Piece piece, Consumer<StatusReply<GfsMessage.Bytes>> replyTo)
      implements Command {}

  /** The next read of this chunk asks the master where it is. */
  record ForgetPlace(ReadPlaces.Chunk chunk) implements Command {}

  /** See {@code Gfs.ownReplica}; the replica must have so many bytes. */
  record AskOwnReplica(
      ChunkPlace place, long length, Consumer<StatusReply<Optional<LocalReplica>>> replyTo)
      implements Command {}

  /** Something has come over the network, or from a file of this machine. */
  record Heard(GfsMessage.ToClient message) implements Command {}

  /** The client's messages to itself. */
  enum Own implements Command {
    /** The wait for some answers is over. */
    WAIT_OVER,
    /** All that was in the mailbox is handled, so the requests for the master leave together. */
    SEND
  }

  /** Ends the client. */
  public enum Stop implements Command {
    /** The only one. */
    INSTANCE
  }

  /** A client; any number of them may be on one node. */
  public static Behavior<Command> create(GfsClientWorld world) {
    return create(world, () -> {});
  }

  /**
   * Creates a client that reports its end.
   *
   * @param onEnd runs when the client has stopped, for whatever reason
   */
  public static Behavior<Command> create(GfsClientWorld world, Runnable onEnd) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  try {
                    return new Dispatcher(world, context, timers, onEnd).receive();
                  } catch (RuntimeException e) {
                    onEnd.run(); // No PostStop comes.
                    throw e;
                  }
                }));
  }
}
