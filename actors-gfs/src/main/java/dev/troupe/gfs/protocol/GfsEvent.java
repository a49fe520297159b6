package dev.troupe.gfs.protocol;

import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;

/**
 * What the master's operation log says (§2.6.3): all that must survive the master. Which replicas
 * can be read, who holds leases and how full disks are is not here; the chunkservers know it
 * (§2.6.2).
 */
public sealed interface GfsEvent extends KryoMessage {

  /**
   * What was decided together, and is durable together: one event of the journal.
   *
   * @param millis the master's time of day
   * @param retirements further events, which count behind the others; the master leaves it empty
   */
  @Growing
  record Batch(long millis, List<GfsEvent> events, List<GfsEvent> retirements)
      implements KryoMessage {
    public Batch(long millis, List<GfsEvent> events) {
      this(millis, events, List.of());
    }
  }

  /** A folder is there, and all above it. */
  record FolderMade(String path) implements GfsEvent {}

  /** A plain file was begun; it has no path yet. */
  record DraftOpened(long fileId, long chunkSize, int replication) implements GfsEvent {}

  /** A file of records is there, and all folders above it. */
  record RecordsCreated(long fileId, String path, long chunkSize, int replication)
      implements GfsEvent {}

  /** A draft got its path, in place of a file that may have had it. */
  record Published(long fileId, String path, long length) implements GfsEvent {}

  /** A draft was given up, or a deleted file is still being read: it is garbage from now on. */
  record DraftDropped(long fileId) implements GfsEvent {}

  /** A path is gone, with all below it. */
  record Deleted(String path) implements GfsEvent {}

  /** A file, or a folder with all below it, has another path, in place of a file that had it. */
  record Renamed(String from, String to) implements GfsEvent {}

  /** Deleted files and their chunks are not remembered any more (§4.4). */
  record Forgotten(List<Long> fileIds) implements GfsEvent {}

  /** A file has one more chunk. No version of it has been raised yet. */
  record ChunkAdded(long fileId, long handle) implements GfsEvent {}

  /**
   * Replicas may have this version from now on; no mutation of it is allowed yet.
   *
   * @param joiners the names of the nodes that are to copy the chunk
   */
  @Growing
  record VersionRaised(long handle, long version, List<String> joiners) implements GfsEvent {}

  /**
   * All that were asked to take the version have it: who has a lower one is stale (§4.5).
   *
   * @param holders the names of their nodes; none if they are not known
   */
  @Growing
  record VersionSettled(long handle, long version, List<String> holders) implements GfsEvent {}

  /** The chunkserver of this node hands over its chunks, and gets no more. */
  record RetirementBegun(String node) implements GfsEvent {}

  /** A chunkserver of this name is one like the others again. */
  record RetirementEnded(String node) implements GfsEvent {}

  /** What a client was told, to be told again when it repeats its request. */
  record Answered(String node, String actor, long id, GfsMessage.Answer answer)
      implements GfsEvent {}

  /** An event of the package {@code migration}, which changes nothing. */
  non-sealed interface Obsolete extends GfsEvent {}

  /**
   * A file, or a folder with all below it, has a hidden name in place of its path (§4.4).
   *
   * @param id counted with the ids of files
   */
  record Hidden(long id, String path) implements GfsEvent {}

  /**
   * What was hidden has a path again, and all folders above that are there.
   *
   * @param below empty for all of it; else the path, within a hidden folder, of a part
   */
  record Undeleted(long id, String below, String to) implements GfsEvent {}

  /**
   * What was hidden is deleted for good.
   *
   * @param atOnce whether its chunks go without the time that its readers would get
   */
  record Expired(List<Long> ids, boolean atOnce) implements GfsEvent {}

  /** The first so many names in folders that have expired are gone, and their files are garbage. */
  record Collected(int most) implements GfsEvent {}

  /** Files come to share chunks, or cease to (§3.4). */
  sealed interface Sharing extends GfsEvent {}

  /** A file or tree has a copy that shares its chunks, and all folders above that are there. */
  record SnapshotTaken(String from, String to) implements Sharing {}

  /**
   * The copy of a large tree begins. It will show the tree as it is at this event.
   *
   * @param node with {@code actor} and {@code id} the request, as in {@link Answered}
   */
  record SnapshotBegun(String from, String to, String node, String actor, long id)
      implements Sharing {}

  /** About so many more of its names and chunks are copied. */
  record SnapshotAdvanced(int most) implements Sharing {}

  /** The copy gets its path, and the folders above that, or else becomes garbage. */
  record SnapshotEnded(boolean placed) implements Sharing {}

  /** A file of records has exactly so many bytes, and no chunk with any of them grows any more. */
  record Sealed(long fileId, long length) implements Sharing {}

  /** A file has this copy in place of its sealed last chunk, and may write to it. */
  record LastChunkCopied(long fileId, long handle) implements Sharing {}

  /** A draft begins with the first so many bytes of a plain file, whose only writer it is. */
  record Reopened(long draftId, long fileId, long length) implements Sharing {}

  /** The file that a draft continues has its chunks and this length, and the draft is gone. */
  record Appended(long draftId, long length) implements Sharing {}

  /** An empty draft shares all chunks of these plain files. */
  record Adopted(long draftId, List<Long> fileIds) implements Sharing {}

  /** A file or folder has an object's metadata, or with null none. */
  record MetadataSet(String path, byte[] metadata) implements GfsEvent {}

  /** A file's chunks are to have so many replicas. */
  record ReplicationSet(long fileId, int replication) implements GfsEvent {}

  /** A file or folder has these attributes, and this time. */
  record AttributesSet(String path, FileAttributes attributes, long modifiedMillis)
      implements GfsEvent {}

  /** Small files share the chunk of a pack. */
  sealed interface PackEvent extends GfsEvent {}

  /** A pack was begun. Its id is counted with those of files. */
  record PackOpened(long packId, long size, int replication, boolean ofCompaction)
      implements PackEvent {}

  /** The pack takes no further bytes. */
  record PackClosed(long packId) implements PackEvent {}

  /** A closed pack without files is garbage from now on. */
  record PackDropped(long packId) implements PackEvent {}

  /** A draft is there whose bytes lie in a pack. {@link Published} follows at once. */
  record DraftPacked(long fileId, long chunkSize, PackRange range) implements PackEvent {}

  /** Packed files lie at these offsets of another pack. */
  record FilesMoved(long packId, List<Long> fileIds, List<Integer> offsets) implements PackEvent {}

  /** A packed file has the chunk of a draft instead of its range, and the draft is gone. */
  record Unpacked(long fileId, long draftId) implements PackEvent {}

  /** Folders have quotas. */
  sealed interface QuotaEvent extends GfsEvent {}

  /** A path has these limits, as in {@code Quota}. */
  record QuotaSet(String path, long bytes, long files) implements QuotaEvent {}

  /** A staging folder counts towards the quotas of these paths, until it is gone. */
  record FolderCharged(String path, List<String> quotas) implements QuotaEvent {}
}
