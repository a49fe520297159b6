package dev.troupe.gfs.client;

import dev.troupe.gfs.ChunkPlace;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsClient;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsMessage.Answer;
import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.net.Address;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.util.ByteString;

/** The commands that a client's actor takes besides the public ones of {@link GfsClient}. */
final class Commands {

  private Commands() {}

  /**
   * Begins to append to a plain file; the rest is as after {@link GfsClient.BeginWrite}.
   *
   * @param fileId 0 for the file that has the path
   */
  record BeginAppend(long session, String path, long fileId) implements GfsClient.Internal {}

  /**
   * As {@link GfsClient.BeginWrite}, but {@link GfsClient.EndWrite} leaves the draft unpublished.
   *
   * @param mayPack whether a small file may go into a pack; see {@code PackRange.asDraft}
   */
  record BeginDraft(long session, String path, WriteOptions options, boolean mayPack)
      implements GfsClient.Internal {}

  /** See {@code Gfs.truncate}. */
  record Truncate(String path, long length, ActorRef<StatusReply<FileStatus>> replyTo)
      implements GfsClient.Internal {}

  /** Appends a record, and answers by callback: an actor would cost more than the append. */
  record AppendForCaller(String path, ByteString record, Consumer<StatusReply<Done>> replyTo)
      implements GfsClient.Internal {}

  /** {@link GfsClient.Ask} without an actor for the answer. */
  record AskForCaller(
      String path,
      BiFunction<Address, Long, ? extends MasterRequest> request,
      Consumer<StatusReply<Answer>> replyTo)
      implements GfsClient.Internal {}

  /** {@link GfsClient.ReadPiece} without an actor for the answer. */
  record ReadForCaller(ReadPieces.Piece piece, Consumer<StatusReply<GfsMessage.Bytes>> replyTo)
      implements GfsClient.Internal {}

  /** The next read of this chunk asks the master where it is. */
  record ForgetPlace(ReadPlaces.Chunk chunk) implements GfsClient.Internal {}

  /** See {@code Gfs.ownReplica}; the replica must have so many bytes. */
  record AskOwnReplica(
      ChunkPlace place, long length, Consumer<StatusReply<Optional<LocalReplica>>> replyTo)
      implements GfsClient.Internal {}

  /** Something has come over the network, or from a file of this machine. */
  record Heard(GfsMessage.ToClient message) implements GfsClient.Internal {}

  /** The client's messages to itself. */
  enum Own implements GfsClient.Internal {
    /** The wait for some answers is over. */
    WAIT_OVER,
    /** All that was in the mailbox is handled, so the requests for the master leave together. */
    SEND
  }
}
