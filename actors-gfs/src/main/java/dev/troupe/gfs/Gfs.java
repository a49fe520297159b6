package dev.troupe.gfs;

import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.net.Address;
import dev.troupe.net.Network;
import dev.troupe.net.NodeClock;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.annotation.InternalApi;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The file system as a Pekko application sees it. Paths are absolute, with {@code /} between their
 * parts.
 *
 * <p>Whatever fails does so with a {@link GfsException}: in the {@code CompletionStage}, or as the
 * failure of the stream. Until its time is over a request is repeated by itself, so that neither a
 * chunkserver nor the master is missed while it starts again. A read of a chunk that the master
 * takes for lost fails soon, unless a damaged replica still has the blocks that are asked for.
 *
 * <p>Safe for all threads; never blocks.
 */
public interface Gfs extends AutoCloseable {

  /**
   * A client on this ActorSystem, with its {@code troupe.gfs.client} settings.
   *
   * @param network by which it reaches the nodes; it is not closed with the client
   * @param nodes where it looks for the master: the master itself, or any actors of nodes that play
   *     in GFS
   */
  static Gfs connect(ActorSystem<?> system, Network network, List<Address> nodes) {
    ClientSettings settings = ClientSettings.of(system.settings().config());
    return connect(
        system,
        new GfsClientWorld(network, NodeClock.system(), new SecureRandom(), settings, nodes));
  }

  /** The same, with clock and chance of the caller's. */
  static Gfs connect(ActorSystem<?> system, GfsClientWorld world) {
    return new ConnectedGfs(system, world);
  }

  /** Makes a folder, and those above it that are missing; one that is there already is fine. */
  CompletionStage<Done> mkdirs(String path);

  /**
   * What the master knows of a file or folder; fails with {@link Refusal#NOT_FOUND}, or with {@link
   * Refusal#NOT_A_FOLDER} where the path goes through a file.
   */
  CompletionStage<FileStatus> stat(String path);

  /**
   * The same by a {@link FileStatus#fileId()}. It also finds a file that was renamed, and one that
   * was deleted or replaced until the master forgets it.
   *
   * @param path only names the file, in the result and in failures
   */
  @InternalApi
  CompletionStage<FileStatus> statById(String path, long fileId);

  /** What is in a folder, sorted by name; of a file the file itself. */
  CompletionStage<List<FileStatus>> list(String path);

  /**
   * A part of {@link #list(String)}, for a folder of any size.
   *
   * @param after the name behind which to begin; empty for the first part
   * @param max at least 1; there are fewer only at the folder's end
   */
  CompletionStage<List<FileStatus>> list(String path, String after, int max);

  /**
   * Deletes a file or folder.
   *
   * @param recursive whether a folder goes with all that is in it; else it must be empty
   */
  CompletionStage<Done> delete(String path, boolean recursive);

  /** Deletes like {@link #delete}, but what is deleted cannot be undeleted and frees its space. */
  CompletionStage<Done> deleteForGood(String path, boolean recursive);

  /** What was deleted at a path or below it, and can still be undeleted (§4.4). */
  Source<DeletedFile, NotUsed> listDeleted(String path);

  /**
   * Brings back what was last deleted at a path, by itself or with a folder above it. Fails with
   * {@link Refusal#NOT_FOUND} if that is not kept, and with {@link Refusal#ALREADY_EXISTS} if the
   * path is taken. Folders above it that are missing are made.
   */
  default CompletionStage<Done> undelete(String path) {
    return undelete(path, path);
  }

  /** The same, under another path. */
  CompletionStage<Done> undelete(String path, String to);

  /**
   * Frees the space of all that {@link #listDeleted} lists, at once: those who still read it fail.
   *
   * @return how many deletions that were
   */
  CompletionStage<Long> purge(String path);

  /** Brings back one of {@link #listDeleted}, under a path that must be free. */
  CompletionStage<Done> undelete(DeletedFile deleted, String to);

  /**
   * Copies a file or a tree as it is at one moment, without copying its bytes (§3.4). The copy is a
   * file or tree like any other: neither side sees what later happens to the other.
   *
   * @param to must not be there; folders above it that are missing are made
   */
  CompletionStage<Done> snapshot(String from, String to);

  /** Counts the files, folders and bytes at a path and below it. */
  CompletionStage<ContentSummary> contentSummary(String path);

  /**
   * Limits what a folder may hold, with all below it. From then on a request that would exceed a
   * limit fails with {@link Refusal#NO_ROOM}, and has an {@link GfsException#exceededQuota()}. A
   * limit may be below the present use.
   *
   * @param bytes see {@link Quota}; {@link Quota#NONE} clears the limit, and {@link
   *     Quota#UNCHANGED} keeps it
   * @param files likewise
   */
  CompletionStage<Quota> setQuota(String path, long bytes, long files);

  /** The quotas that hold for a path, which need not be there: its own, and those above it. */
  CompletionStage<List<Quota>> quotas(String path);

  /** The quotas of the folders below a path, sorted by path. */
  Source<Quota, NotUsed> quotasBelow(String path);

  /**
   * Makes a folder in which files wait for their move to a target. Until it is gone, it counts
   * towards the quotas that hold for the target now.
   */
  @InternalApi
  CompletionStage<Done> makeStagingFolder(String path, String target);

  /** Sets how many replicas a file's chunks have. The master adds or removes them afterwards. */
  CompletionStage<Done> setReplication(String path, int replication);

  /** Sets the times of a file or folder, in milliseconds since 1970; -1 leaves one as it is. */
  default CompletionStage<Done> setTimes(String path, long modifiedMillis, long accessedMillis) {
    return unsupported("setTimes");
  }

  /** Sets two of the {@link FileAttributes} of a file or folder; null leaves one as it is. */
  default CompletionStage<Done> setOwner(String path, String owner, String group) {
    return unsupported("setOwner");
  }

  /** Sets the {@link FileAttributes#permission()} of a file or folder. */
  default CompletionStage<Done> setPermission(String path, int permission) {
    return unsupported("setPermission");
  }

  /**
   * Gives a file or folder another path, at once.
   *
   * @param overwrite whether a file of the new path is replaced; a folder never is
   */
  CompletionStage<Done> rename(String from, String to, boolean overwrite);

  /** Moves a folder's content into another, in one step. */
  @InternalApi
  CompletionStage<FolderMerge.Outcome> merge(FolderMerge merge);

  /** The chunks of a file with the nodes that hold them, so that work can go where the data is. */
  CompletionStage<List<FileChunk>> locations(String path);

  /**
   * A part of {@link #locations(String)}, for a file of any size.
   *
   * @param first the index of a chunk, counted from 0
   * @param max at least 1; there are fewer only at the file's end
   */
  default CompletionStage<List<FileChunk>> locations(String path, int first, int max) {
    return locations(path).thenApply(all -> all.stream().skip(first).limit(max).toList());
  }

  /** As {@link #locations(String)}, but each chunk's nodes begin with the one that cached it. */
  @InternalApi
  default CompletionStage<List<FileChunk>> locationsPrimaryFirst(String path) {
    return locations(path);
  }

  /** The version of each chunk (§4.5). */
  @InternalApi
  default CompletionStage<List<Long>> versions(FileStatus file) {
    return unsupported("versions");
  }

  /**
   * The bytes of a plain file. A file of records is read with {@link #records(String)}.
   *
   * <p>Each element has at most {@link GfsLimits#PIECE} bytes; a few are read ahead of demand.
   */
  default Source<ByteString, NotUsed> read(String path) {
    return read(path, 0, Long.MAX_VALUE);
  }

  /**
   * A part of a plain file; less of it where the file ends sooner.
   *
   * @param offset of the first byte, counted from 0
   * @param length in bytes, at most
   */
  Source<ByteString, NotUsed> read(String path, long offset, long length);

  /** The same of a file as {@link #stat} has told of it, even if it was replaced a moment ago. */
  Source<ByteString, NotUsed> read(FileStatus file, long offset, long length);

  /**
   * The same bytes all at once, for readers that jump about in a file: it saves the start of a
   * stream for each read. They have to fit into memory.
   */
  CompletionStage<ByteString> readAt(FileStatus file, long offset, int length);

  /**
   * Shows the same bytes to a reader, in their order and in buffers that are used again. The reader
   * must not block, and must not touch a buffer after it has returned. What it throws ends the
   * scan.
   */
  default CompletionStage<Done> scan(
      FileStatus file, long offset, long length, Consumer<ByteBuffer> reader) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException("scan"));
  }

  /**
   * The replica that the client's own node has of a plain file's chunk, if it may be read there.
   */
  @InternalApi
  default CompletionStage<Optional<LocalReplica>> ownReplica(FileStatus file, int chunk) {
    return CompletableFuture.completedFuture(Optional.empty());
  }

  /**
   * Writes a plain file. It appears under its path whole, when the stream has ended and all is as
   * safe as {@code troupe.gfs.sync} says, and not at all if the stream fails. Folders above it that
   * are missing are made.
   */
  Sink<ByteString, CompletionStage<FileStatus>> write(String path, WriteOptions options);

  /**
   * Appends to a plain file that is there. The bytes appear at its end all at once, when the stream
   * has ended and they are safe, and not at all if the stream fails.
   *
   * <p>A file has one such writer at a time. Another waits for it up to its time limit, and then
   * fails with {@link Refusal#BUSY}.
   */
  Sink<ByteString, CompletionStage<FileStatus>> appendTo(String path);

  /** The same for the very file that {@link #stat} has told of, whatever its path is by then. */
  default Sink<ByteString, CompletionStage<FileStatus>> appendTo(FileStatus file) {
    return appendTo(file.path());
  }

  /**
   * Shortens a plain file, at once, and gives it a new {@link FileStatus#fileId()}. It waits for a
   * writer as {@link #appendTo(String)} does.
   *
   * @param length from 0 to that of the file, else it fails with {@link Refusal#BAD_REQUEST}
   */
  default CompletionStage<FileStatus> truncate(String path, long length) {
    return unsupported("truncate");
  }

  /**
   * Appends other plain files to one, in their order and all at once, and then deletes them. It
   * copies their bytes.
   *
   * @param sources at least one, each once, and not the target; else {@link Refusal#BAD_REQUEST}
   */
  default CompletionStage<FileStatus> concat(String target, List<String> sources) {
    return unsupported("concat");
  }

  /**
   * Writes up to {@link GfsLimits#PIECE} bytes as a file without a path; the given one is for
   * messages.
   */
  @InternalApi
  CompletionStage<FileStatus> writeDraft(String path, byte[] bytes, WriteOptions options);

  /** Gives the result of {@link #writeDraft} its path. Any client may do that. */
  @InternalApi
  CompletionStage<FileStatus> publishDraft(FileStatus draft, String path, boolean overwrite);

  /** Writes a text as a plain file in UTF-8, in place of one that may be there. */
  default CompletionStage<FileStatus> writeString(String path, String text) {
    return unsupported("writeString");
  }

  /** A whole plain file as text in UTF-8. It has to fit into memory. */
  default CompletionStage<String> readString(String path) {
    return unsupported("readString");
  }

  /**
   * Appends a record to a file of records, at least once and as a whole; makes the file, and the
   * folders above it, if they are missing. Completes when all replicas have the record.
   *
   * @param record of at most {@link RecordFormat#MAX} bytes, and a quarter of a chunk
   */
  CompletionStage<Done> append(String path, ByteString record);

  /**
   * Each record of a file once, without the padding and the duplicates that appending leaves behind
   * (§3.3); ends with the last one that was there when the stream began.
   */
  Source<ByteString, NotUsed> records(String path);

  /**
   * The records of one chunk. No record is in two chunks, so those of all chunks are those of the
   * file.
   *
   * @param chunk its {@link FileChunk#index()}
   */
  Source<ByteString, NotUsed> records(String path, int chunk);

  /**
   * The records that one chunk of this very file had when that was its {@link #committedLength}.
   */
  @InternalApi
  Source<ByteString, NotUsed> records(FileStatus file, int chunk, long length);

  /** The offset in a file of records before which all acknowledged ones lie. */
  @InternalApi
  CompletionStage<Long> committedLength(FileStatus file);

  /**
   * Has the chunkserver of a node hand over its chunks to the others, and tells how far it is. Call
   * it again until the node {@link Retirement#mayLeave() may leave}. The node may be down.
   *
   * <p>The chunkserver gets no new chunks until {@link #endRetirement}, whoever is the master.
   *
   * @param node its name
   */
  default CompletionStage<Retirement> retire(String node) {
    return unsupported("retire");
  }

  /**
   * Lets a chunkserver of this name have chunks again: because the node stays after all, is gone,
   * or is added anew. One that does not retire is fine.
   */
  default CompletionStage<Done> endRetirement(String node) {
    return unsupported("endRetirement");
  }

  /**
   * Checks whether the chunks of a file, or of all files below a folder, have their replicas. It
   * asks only the master, in steps, so a file that is renamed meanwhile may be missed.
   */
  Source<CheckedFiles, NotUsed> check(String path);

  /** How full the registered chunkservers are, by name. */
  CompletionStage<List<ChunkServerUsage>> usage();

  /**
   * Has the master move replicas at full speed until the disks are about equally full (§4.3), and
   * tells how far it is. Call it again until it is {@link Balancing#done() done}: after five
   * seconds without a call the master falls back to its own pace.
   *
   * @param percent of its share that a chunkserver may hold more or less, 1 to 100
   */
  @InternalApi
  CompletionStage<Balancing> balance(int percent);

  /**
   * The same client for a user, whose requests the master holds to the owners and modes of files.
   * Left to the caller are {@link #append}, {@link #appendTo} and {@link #truncate}, for which
   * there is {@link #checkWrite}, and the mode of a {@link FileStatus} that it reads.
   */
  @InternalApi
  default Gfs onBehalfOf(Requester requester) {
    throw new UnsupportedOperationException("onBehalfOf");
  }

  /** Fails if the user may not write the file or folder, or may not make a missing one. */
  @InternalApi
  default CompletionStage<Done> checkWrite(String path) {
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  /** Views the files as S3's objects. */
  @InternalApi
  default ObjectStore objects() {
    throw new UnsupportedOperationException("objects");
  }

  /** Ends what is under way with a failure; the ActorSystem and the network stay. */
  @Override
  void close();

  private static <T> CompletionStage<T> unsupported(String method) {
    return CompletableFuture.failedFuture(new UnsupportedOperationException(method));
  }
}
