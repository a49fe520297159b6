package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.GfsMessage.AskLease;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.common.FolderRow;
import dev.troupe.gfs.common.RefusalTexts;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.Server;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.Metadata;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.master.metadata.table.TableSweep;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Tells a full GFS, whose writers fail at once, from one that will soon have space for them. */
final class Capacity {
  /** The time that a chunkserver needs to delete replicas, measure its disks and tell. */
  private static final int HEARTBEATS = 3;

  private static final int MAX_COUNTED = 1_000;

  private record Sample(long nanos, long mostFree) {}

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Deque<Sample> recent = new ArrayDeque<>();
  private long usedBytes;

  Capacity(GfsSettings settings, Servers servers, Locations locations) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
  }

  /**
   * @param freed whether chunks have just become garbage
   */
  void tick(Turn turn, boolean freed) {
    long before = usedBytes;
    usedBytes = servers.all().stream().mapToLong(server -> server.usedBytes).sum();
    recent.removeIf(
        old -> turn.nanos() - old.nanos() > HEARTBEATS * settings.heartbeat().toNanos());
    recent.add(
        new Sample(turn.nanos(), freed || usedBytes < before ? Long.MAX_VALUE : mostFree(turn)));
  }

  /** Empty if the writer has space, or should wait for it. */
  Optional<Refused> refusal(Turn turn, AskLease ask, FileEntry file) {
    if (lately() >= file.chunkSize()
        || file.mayOverdraw()
        || !needsSpace(turn, ask, file)
        || getsSpace(turn, file)) {
      return Optional.empty();
    }
    String why =
        servers.whyNoSpace() + "; the nodes' status names the limit, and who uses the room";
    return Optional.of(new Refused(ask.id(), Refusal.NO_ROOM, RefusalTexts.FULL + why));
  }

  /** Whether no chunkserver has had so many bytes free for a while. */
  boolean isFull(Turn turn, long bytes) {
    return lately() < bytes && mostFree(turn) < bytes;
  }

  /** What all chunkservers hold and have free; empty until they have told. */
  OptionalLong totalBytes(Turn turn) {
    long total = servers.all().stream().mapToLong(it -> it.usedBytes + it.spaceForChunks()).sum();
    return mostFree(turn) == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(total);
  }

  private long lately() {
    return recent.stream().mapToLong(Sample::mostFree).max().orElse(Long.MAX_VALUE);
  }

  /** Whether what is deleted will make space. Any replica that goes frees heap and inodes. */
  private boolean getsSpace(Turn turn, FileEntry file) {
    long deleted = deletedBytes(turn.state().names());
    long needed = file.chunkSize() - deleted;
    return mostFree(turn) >= file.chunkSize()
        || locations.staying(turn).stream()
            .filter(one -> one.freeBytes >= needed)
            .anyMatch(one -> deleted > 0 || one.hasGarbage());
  }

  /** Makes a refusal of {@link HeapCapacity} final, unless names are about to go. */
  static Refused ofNames(Metadata state, Refused refused) {
    Namespace names = state.names();
    boolean frees =
        (names.hidden().size() > 0 && HeapCapacity.namesOfBackups(names) == 0)
            || names.hasGarbage()
            || unnamed(names).stream().anyMatch(file -> !file.isDraft());
    return frees
        ? refused
        : new Refused(refused.id(), refused.why(), RefusalTexts.FULL + refused.text());
  }

  /**
   * The holders that a writer leaves behind: it has failed, and they are full while others are not.
   */
  Set<String> fullHolders(AskLease ask, ChunkEntry chunk, FileEntry file) {
    if (ask.failedVersion() == 0) {
      return Set.of();
    }
    List<Server> holders = servers.withGood(chunk);
    Set<String> full = new TreeSet<>();
    holders.stream().filter(one -> isFull(one, file)).forEach(one -> full.add(one.node()));
    return holders.stream().anyMatch(one -> one.freeBytes >= file.chunkSize()) ? full : Set.of();
  }

  private static boolean isFull(Server server, FileEntry file) {
    return server.hasReported
        && !server.measuring
        && server.freeBytes < Math.min(GfsLimits.PIECE, file.chunkSize());
  }

  private boolean needsSpace(Turn turn, AskLease ask, FileEntry file) {
    boolean last = ask.chunk() == file.chunks().size() - 1;
    if (ask.chunk() >= file.chunks().size() || (last && SnapshotRules.needsCopy(file))) {
      return true;
    }
    ChunkEntry chunk = turn.state().chunk(file.chunks().get(ask.chunk()));
    return chunk.isNew()
        || (ask.failedVersion() != 0
            && servers.withGood(chunk).stream().anyMatch(one -> isFull(one, file)));
  }

  /** A chunkserver that starts or stops tells of no space, and may have much. */
  private long mostFree(Turn turn) {
    if (locations.awaitsReports(turn)) {
      return Long.MAX_VALUE;
    }
    return locations.staying(turn).stream()
        .mapToLong(
            it ->
                !it.hasReported || it.measuring || it.draining
                    ? Long.MAX_VALUE
                    : it.spaceForChunks())
        .max()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * The space that a chunkserver is likely to get back, since deleted files go early when it is
   * full.
   */
  private long deletedBytes(Namespace names) {
    long space = 0;
    if (names.hidden().size() > 0) {
      space += names.folder(FolderRow.HIDDEN).below().space();
    }
    if (names.hasGarbage()) {
      return Long.MAX_VALUE;
    }
    for (FileEntry file : unnamed(names)) {
      if (!file.isDraft()) {
        // The master knows no length of what was still being written.
        long length = file.length() > 0 ? file.length() : file.chunks().size() * file.chunkSize();
        space += length * file.replication();
      }
    }
    return space / settings.replication();
  }

  private static List<FileEntry> unnamed(Namespace names) {
    return new TableSweep(MAX_COUNTED).next(names.unnamed());
  }
}
