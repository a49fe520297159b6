package dev.troupe.gfs.master.chunks;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.gfs.protocol.ObjectMessage;
import dev.troupe.gfs.protocol.PackMessage;
import dev.troupe.gfs.protocol.ReplicaReport;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Keeps one incarnation of the master from using a handle, file id or version again. Its log may be
 * an older copy, and the chunkservers and clients that know later numbers may be away. So no
 * incarnation just counts on.
 */
public final class Numbering {

  /** An incarnation skips up to a millionth of the numbers that are left, so they never run out. */
  private static final int SKIPPED_SHARE = 1 << 20;

  /** On average no chunk gets new versions as fast. */
  private static final int MILLIS_PER_VERSION = 16;

  /** Leaves space in the 40 bits of {@link ReplicaPage}, whatever the clock says. */
  private static final long MAX_BY_CLOCK = 1L << 39;

  private final Servers servers;
  private final RandomGenerator random;

  /** Of this incarnation; above all handles until it has one. */
  private long firstHandle = Long.MAX_VALUE;

  public Numbering(Servers servers, RandomGenerator random) {
    this.servers = servers;
    this.random = random;
  }

  /** Begins a range of handles and file ids at a random place, if the request may need one. */
  public void prepare(Turn turn, GfsMessage.MasterRequest request) {
    Metadata state = turn.state();
    if (!takesNumbers(request)
        || (firstHandle < state.nextHandle() && servers.holders(state.nextHandle()).isEmpty())) {
      return;
    }
    long next = Math.max(state.nextFileId(), state.nextHandle());
    long first = next + 1 + random.nextLong(1 + (Long.MAX_VALUE - next) / SKIPPED_SHARE);
    firstHandle = Math.min(firstHandle, first);
    // A draft that is forgotten at once moves both counters.
    turn.record(new GfsEvent.DraftOpened(first, GfsSettings.LEAST_CHUNK, 1));
    turn.record(new GfsEvent.ChunkAdded(first, first));
    turn.record(new GfsEvent.DraftDropped(first));
    turn.record(new GfsEvent.Forgotten(List.of(first)));
  }

  private static boolean takesNumbers(GfsMessage.MasterRequest request) {
    return request instanceof GfsMessage.AskLease
        || request instanceof GfsMessage.OpenDraft
        || request instanceof GfsMessage.CreateRecords
        || request instanceof GfsMessage.Reopen
        || request instanceof ObjectMessage.PutObject
        || request instanceof PackMessage.PackRequest
        || request instanceof GfsMessage.Snapshot;
  }

  /**
   * A version above those of all reported replicas. Replicas of an earlier incarnation's records
   * may also have other bytes under a version that nobody has reported, and only the clock is above
   * that.
   */
  long nextVersion(Turn turn, ChunkEntry chunk, FileEntry file) {
    long highest = chunk.raised();
    for (Server holder : servers.holders(chunk.handle())) {
      highest = Math.max(highest, holder.replica(chunk.handle()).version());
    }
    if (chunk.handle() < firstHandle && takesRecords(file, chunk)) {
      highest = Math.max(highest, Math.min(MAX_BY_CLOCK, turn.millis() / MILLIS_PER_VERSION));
    }
    return highest + 1;
  }

  /**
   * §4.5: a version that the log does not know is the current one. Lower ones may lack records, and
   * the next version would cut all replicas to their length.
   */
  static void acceptHigherVersion(Turn turn, ChunkEntry chunk, String node, ReplicaReport replica) {
    if (replica.version() > chunk.raised()
        && !replica.torn()
        && takesRecords(turn.state().names().file(chunk.fileId()), chunk)) {
      turn.record(new GfsEvent.VersionRaised(chunk.handle(), replica.version(), List.of()));
      turn.record(new GfsEvent.VersionSettled(chunk.handle(), replica.version(), List.of(node)));
    }
  }

  /** Any other chunk has the same bytes in all its versions. */
  private static boolean takesRecords(FileEntry file, ChunkEntry chunk) {
    return file.kind() == FileKind.RECORDS
        && chunk.index() == file.chunks().size() - 1
        && !SnapshotRules.isSealed(file);
  }
}
