package dev.troupe.gfs.protocol;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.GfsMessage.Done;
import dev.troupe.gfs.GfsMessage.FurtherAnswer;
import dev.troupe.gfs.GfsMessage.FurtherRequest;
import dev.troupe.gfs.GfsMessage.Publish;
import dev.troupe.gfs.GfsMessage.Status;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.kryo.Growing;
import dev.troupe.net.Address;
import java.util.List;

/** The requests for packs, in which small files share a chunk, and the master's answers. */
public interface PackMessage {

  /**
   * The master takes packs.
   *
   * @param mostBytes of a file in a pack
   * @param replication of the packs that writers get
   * @param idleMillis after so long without a file a writer leaves its pack, which then closes
   */
  @Growing
  record Packing(long id, int mostBytes, int replication, long idleMillis)
      implements FurtherAnswer {}

  /** One that {@code Packs} decides. */
  sealed interface PackRequest extends FurtherRequest {}

  /**
   * Begins a pack, which its client writes and renews like a draft of one chunk. Answer: {@link
   * Status}.
   *
   * @param replication of the packs that a compaction empties; 0 from any other writer
   */
  record OpenPack(Address replyTo, long id, int replication) implements PackRequest {}

  /**
   * As {@link Publish}, for bytes that all replicas of an open pack have.
   *
   * @param chunkSize of the file, should it grow; 0 for the master's default
   */
  record PublishPacked(
      Address replyTo, long id, PackRange range, long chunkSize, String path, boolean overwrite)
      implements PackRequest {}

  /** Not done, until the client has given this file a chunk of its own by {@link Unpack}. */
  record StillPacked(long id, FileStatus file) implements FurtherAnswer {}

  /** A packed file takes the chunk of a draft with the same bytes. Answer: {@link Done}. */
  record Unpack(Address replyTo, long id, long fileId, long draftId) implements PackRequest {}

  /**
   * Files of one pack have copies in another, open one. Answer: {@link Done}.
   *
   * @param offsets of the copies, one for each file
   */
  record MovePacked(
      Address replyTo, long id, long from, long to, List<Long> fileIds, List<Integer> offsets)
      implements PackRequest {}
}
