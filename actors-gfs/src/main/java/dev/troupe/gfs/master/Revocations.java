package dev.troupe.gfs.master;

import dev.troupe.gfs.GfsMessage.MasterRequest;
import dev.troupe.gfs.GfsSettings;
import dev.troupe.gfs.master.chunks.Leases;
import dev.troupe.gfs.master.chunks.Locations;
import dev.troupe.gfs.master.chunks.NewVersion;
import dev.troupe.gfs.master.chunks.Servers;
import dev.troupe.gfs.master.chunks.Versions;
import dev.troupe.gfs.master.metadata.ChunkEntry;
import dev.troupe.gfs.master.metadata.FileEntry;
import dev.troupe.gfs.master.metadata.GivenAnswers;
import dev.troupe.gfs.master.metadata.Namespace;
import dev.troupe.gfs.master.metadata.NamespacePath;
import dev.troupe.gfs.master.metadata.SnapshotRules;
import dev.troupe.gfs.master.metadata.Turn;
import dev.troupe.gfs.protocol.GfsEvent;
import dev.troupe.net.Address;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Ends the leases of files of records before these are deleted, renamed or replaced, as §3.4 does
 * before a snapshot: whoever appends must then ask the master, and hears that the path stands for
 * something else. Else records would be acknowledged into a file that is gone.
 *
 * <p>A lease ends by a new version that gets no primary, see {@link NewVersion}. That also ends the
 * lease of a primary that the master does not reach, and one that the former master has granted.
 */
final class Revocations {

  /** The lease of a file's last chunk ends; the others are full. */
  private static final class Ending {
    final long version;
    final long beganNanos;
    long neededNanos;

    Ending(long version, long beganNanos) {
      this.version = version;
      this.beganNanos = beganNanos;
    }
  }

  private record Waiter(MasterRequest request, long untilNanos) {}

  private final GfsSettings settings;
  private final Servers servers;
  private final Locations locations;
  private final Leases leases;
  private final Versions chunks;
  private final long sinceNanos;
  private final TreeMap<Long, Ending> endings = new TreeMap<>();
  private final Map<GivenAnswers.Key, Waiter> waiting = new LinkedHashMap<>();

  /**
   * @param sinceNanos when this incarnation of the master began
   */
  Revocations(
      GfsSettings settings,
      Servers servers,
      Locations locations,
      Leases leases,
      Versions chunks,
      long sinceNanos) {
    this.settings = settings;
    this.servers = servers;
    this.locations = locations;
    this.leases = leases;
    this.chunks = chunks;
    this.sinceNanos = sinceNanos;
  }

  /**
   * Whether these events may happen now. If somebody may still append to a file that loses its path
   * by them, this is brought to an end first.
   */
  boolean allow(Turn turn, List<GfsEvent> events) {
    List<FileEntry> files = losingTheirPath(turn.state().names(), events);
    boolean free = true;
    for (FileEntry file : files) {
      free &= isFree(turn, file);
    }
    if (free) {
      files.forEach(file -> forget(file.id()));
    }
    return free;
  }

  /** Files of records that may have a lease, and that these events delete, rename or replace. */
  static List<FileEntry> losingTheirPath(Namespace names, List<GfsEvent> events) {
    List<NamespacePath> paths = new ArrayList<>();
    for (GfsEvent event : events) {
      if (event instanceof GfsEvent.Deleted deleted) {
        paths.add(NamespacePath.of(deleted.path()));
      } else if (event instanceof GfsEvent.Hidden hidden) {
        paths.add(NamespacePath.of(hidden.path()));
      } else if (event instanceof GfsEvent.Renamed renamed) {
        paths.add(NamespacePath.of(renamed.from()));
        paths.add(NamespacePath.of(renamed.to()));
      } else if (event instanceof GfsEvent.Published published) {
        paths.add(NamespacePath.of(published.path()));
      }
    }
    List<FileEntry> files = new ArrayList<>();
    paths.forEach(path -> files.addAll(names.recordsAt(path)));
    files.removeIf(SnapshotRules::isSealed);
    return files;
  }

  private boolean isFree(Turn turn, FileEntry file) {
    ChunkEntry chunk = turn.state().chunk(file.chunks().get(file.chunks().size() - 1));
    Ending ending = endings.get(file.id());
    if (ending == null) {
      if (!mayHaveLease(turn, chunk)) {
        return true;
      }
      ending = new Ending(chunk.raised() + 1, turn.nanos());
      endings.put(file.id(), ending);
      leases.close(file.id());
      begin(turn, chunk, file);
    } else if (chunk.settled() < ending.version && chunks.moving(chunk.handle()) == null) {
      begin(turn, chunk, file);
    }
    ending.neededNanos = turn.nanos();
    // Where nobody can be reached, the lease ends by itself: it has not been extended since.
    return chunk.settled() >= ending.version
        || (chunk.raised() < ending.version && !mayHaveLease(turn, chunk))
        || turn.nanos() - ending.beganNanos >= settings.lease().toNanos();
  }

  private boolean mayHaveLease(Turn turn, ChunkEntry chunk) {
    if (leases.of(chunk.handle()) != null || chunks.moving(chunk.handle()) != null) {
      return true;
    }
    // A primary may have its lease from before the master began, or from before it was missed.
    return !chunk.isNew()
        && (isRecent(turn, sinceNanos)
            || servers.withGood(chunk).stream()
                .anyMatch(server -> isRecent(turn, server.sinceNanos)));
  }

  private boolean isRecent(Turn turn, long nanos) {
    return turn.nanos() - nanos < settings.lease().toNanos();
  }

  private void begin(Turn turn, ChunkEntry chunk, FileEntry file) {
    NewVersion moving = chunks.moving(chunk.handle());
    Set<String> failed = moving == null ? Set.of() : moving.failed;
    List<Address> joiners = moving == null ? List.of() : moving.joiners;
    if (locations.mayBegin(turn, chunk, file)) {
      chunks.begin(turn, chunk, failed, joiners, false);
    }
  }

  private void forget(long fileId) {
    if (endings.remove(fileId) != null) {
      leases.open(fileId);
    }
  }

  /**
   * Keeps a request until its files are free.
   *
   * @param untilNanos when it is given up, unless its client asks again
   * @return false if too many wait already
   */
  boolean keep(MasterRequest request, long untilNanos) {
    GivenAnswers.Key key = GivenAnswers.Key.of(request);
    if (waiting.size() >= settings.master().queuedRequests() && !waiting.containsKey(key)) {
      return false;
    }
    waiting.put(key, new Waiter(request, untilNanos));
    return true;
  }

  /** What a request waits for may be done: it is tried again. */
  interface Retry {
    void request(MasterRequest request, long untilNanos);
  }

  /** Tries again what waits, and lets files go on for which nobody waits any more. */
  void tick(Turn turn, Retry retry) {
    List<Waiter> all = List.copyOf(waiting.values());
    waiting.clear();
    for (Waiter waiter : all) {
      if (waiter.untilNanos() - turn.nanos() > 0) {
        retry.request(waiter.request(), waiter.untilNanos());
      }
    }
    for (Long fileId : List.copyOf(endings.keySet())) {
      if (endings.get(fileId).neededNanos != turn.nanos()) {
        forget(fileId);
      }
    }
  }
}
