package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.Refusal;
import dev.troupe.gfs.disk.ChunkStore;
import dev.troupe.gfs.disk.Piece;
import dev.troupe.gfs.disk.StoredReplica;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * One replica as the chunkserver's actor sees it. What changes it goes to the disk in the order in
 * which it was asked for; appends that have queued up meanwhile go together, with one sync.
 */
final class Replica {

  /** Changes what is on disk; gives the replica as it is then, null if it is gone. */
  interface Change {
    StoredReplica on(StoredReplica now) throws IOException;
  }

  /** An append, if there is a piece; else a change. */
  private record Job(Piece piece, Change change, Consumer<Refusal> then) {}

  final long handle;
  final ChunkDisk disk;

  /** The highest version that it has taken, or is about to take. */
  long version;

  /** Null if it is not the primary. */
  Primary primary;

  /** Null if no primary has ordered anything. */
  Secondary secondary;

  /** Whether it is being deleted. */
  boolean leaving;

  /** See {@link ChunkDisk#overdraw}. */
  boolean mayOverdraw;

  /** How often it was read again as a duplicate. */
  int rereads;

  private final World world;

  /** Null while it has nothing to do, as most replicas. */
  private ArrayDeque<Job> jobs;

  private StoredReplica stored;
  private long tail;
  private boolean working;

  Replica(World world, ChunkDisk disk, long handle, long version) {
    this.world = world;
    this.disk = disk;
    this.handle = handle;
    this.version = version;
  }

  Replica(World world, ChunkDisk disk, StoredReplica stored) {
    this(world, disk, stored.handle(), stored.version());
    this.stored = stored;
    endAt(stored.length());
  }

  /** What is on disk; null while it is being made. */
  StoredReplica stored() {
    return stored;
  }

  /** Where the next append begins. */
  long tail() {
    return tail;
  }

  private void endAt(long length) {
    disk.usedBytes += length - tail;
    tail = length;
  }

  /** Takes space on its disk for bytes that are to be appended; false if there is none. */
  boolean takeSpace(long bytes) {
    return disk.takeSpace(bytes) || (mayOverdraw && disk.overdraw(bytes));
  }

  /** Whether nothing is on its way to the disk. */
  boolean isIdle() {
    return !working && (jobs == null || jobs.isEmpty());
  }

  /** Whoever ordered mutations of it, or followed the orders, does so no more. */
  void endVersion(String why) {
    if (primary != null) {
      primary.end(why);
      primary = null;
    }
    secondary = null;
  }

  boolean isTorn() {
    return stored != null && stored.isTorn();
  }

  boolean isDamaged() {
    return stored != null && stored.damage() != null;
  }

  boolean isUnreadable() {
    return stored != null && stored.isUnreadable();
  }

  /**
   * Appends.
   *
   * @param then gets null when it is on disk, else why not; nothing of the pieces is there then
   * @return where they begin
   */
  long append(List<Piece> pieces, Consumer<Refusal> then) {
    long offset = tail;
    for (int i = 0; i < pieces.size(); i++) {
      endAt(tail + pieces.get(i).count());
      queue(new Job(pieces.get(i), null, i == pieces.size() - 1 ? then : ignored -> {}));
    }
    world.roles.appending(this);
    next();
    return offset;
  }

  /** Does something else in its turn. */
  void change(Change change, Consumer<Refusal> then) {
    queue(new Job(null, change, then));
    next();
  }

  /** Removes its files. */
  void delete(Consumer<Refusal> then) {
    leaving = true;
    change(
        now -> {
          if (now != null) {
            disk.store.delete(now);
          }
          return null;
        },
        then);
  }

  private void queue(Job job) {
    if (jobs == null) {
      jobs = new ArrayDeque<>();
    }
    jobs.add(job);
  }

  private void next() {
    if (isIdle()) {
      jobs = null;
    }
    if (working || jobs == null) {
      return;
    }
    working = true;
    StoredReplica now = stored;
    if (jobs.getFirst().piece() == null) {
      Job job = jobs.remove();
      disk.run(() -> job.change().on(now), (after, failure) -> changed(job, after, failure));
      return;
    }
    List<Job> batch = new ArrayList<>();
    List<Piece> pieces = new ArrayList<>();
    long bytes = 0;
    while (!jobs.isEmpty() && jobs.getFirst().piece() != null) {
      bytes += jobs.getFirst().piece().count();
      if (bytes > ChunkStore.BATCH) {
        break;
      }
      batch.add(jobs.remove());
      pieces.add(batch.get(batch.size() - 1).piece());
    }
    boolean cached = primary != null; // The first readers come to the primary.
    disk.run(
        () -> {
          now.append(pieces, cached);
          return null;
        },
        (nothing, failure) -> appended(batch, failure));
  }

  private void changed(Job job, StoredReplica after, Throwable failure) {
    working = false;
    if (failure == null) {
      stored = after;
    }
    if (jobs.isEmpty()) {
      endAt(stored == null ? 0 : stored.length());
    }
    world.watchDamage(this);
    job.then().accept(World.refusal(failure));
    next();
  }

  private void appended(List<Job> batch, Throwable failure) {
    working = false;
    Refusal refusal = World.refusal(failure);
    if (failure != null) {
      // What was to come behind these bytes has no place any more, whatever stands between.
      jobs.stream().filter(job -> job.piece() != null).forEach(batch::add);
      jobs.removeIf(job -> job.piece() != null);
      endAt(stored.length());
    }
    next();
    batch.forEach(job -> job.then().accept(refusal));
    if (secondary != null) {
      secondary.tellPrimary();
    }
    if (primary != null) {
      primary.settle();
    }
  }
}
