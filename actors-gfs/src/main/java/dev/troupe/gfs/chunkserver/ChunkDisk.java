package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.ChunkServerSettings;
import dev.troupe.gfs.ChunkServerStatus;
import dev.troupe.gfs.disk.ChunkFiles;
import dev.troupe.gfs.disk.ChunkStore;
import dev.troupe.gfs.disk.StoredReplica;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One disk as the chunkserver's actor sees it, from its opening until it is given up. */
final class ChunkDisk {

  enum State {
    /** Its replicas are not known yet. */
    CLOSED,
    SERVING,
    /** Its replicas count no more. If it works again, it is another {@link ChunkDisk}. */
    FAILED
  }

  /** Tasks at a time where there are other disks, so that one that hangs leaves them threads. */
  private static final int SHARE = 6;

  /** The largest pack that the settings allow. */
  private static final long MAX_OVERDRAFT = 16 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(ChunkDisk.class);

  private record Room(long bytes, long replicas) {}

  private final class Task<T> {
    final Callable<T> work;
    final BiConsumer<T, Throwable> then;

    Task(Callable<T> work, BiConsumer<T, Throwable> then) {
      this.work = work;
      this.then = then;
    }

    void start() {
      running.add(this);
      world.disk.run(work, this::ended);
    }

    private void ended(T value, Throwable failure) {
      running.remove(this);
      if (state != State.FAILED) {
        doubted |= several && failure != null;
        if (!waiting.isEmpty() && running.size() < SHARE) {
          waiting.remove().start();
        }
        then.accept(value, failure);
      }
    }

    void refuse() {
      world.disk.run(() -> null, (none, never) -> then.accept(null, new IOException(failure)));
    }
  }

  final String name;
  final ChunkStore store;

  /** By handle, its replicas of chunks of which another disk has a better one. */
  final TreeMap<Long, Replica> duplicates = new TreeMap<>();

  State state = State.CLOSED;

  /** Of its replicas. */
  long usedBytes;

  /** The least that it held at an overdraft since it last had space. */
  private long overdrawnFrom = Long.MAX_VALUE;

  /** See {@link ChunkDisks#choose}. */
  long credit;

  private final World world;
  private final ChunkFiles files;
  private final boolean several;
  private final Set<Task<?>> running = new LinkedHashSet<>();
  private final ArrayDeque<Task<?>> waiting = new ArrayDeque<>();

  /** Why it was last found not to work; null if it worked. */
  private String failure;

  /** Whether a task has failed since the disk last showed that it can write. */
  private boolean doubted;

  private boolean measuring;
  private boolean checkpointing;
  private boolean checkpointFails;
  private long badBeats;
  private long free;

  /** For how many more replicas it has inodes. */
  private long freeReplicas = Long.MAX_VALUE;

  /**
   * @param several whether the chunkserver has other disks
   */
  ChunkDisk(World world, String name, ChunkFiles files, boolean several) {
    this.world = world;
    this.name = name;
    this.files = files;
    this.several = several;
    ChunkServerSettings.Storage storage = world.settings.storage();
    this.store =
        new ChunkStore(files, world.settings.sync(), storage.journal(), storage.directWrites());
  }

  /** Like {@link World.Disk#run}; fails once the disk is given up. */
  <T> void run(Callable<T> work, BiConsumer<T, Throwable> then) {
    Task<T> task = new Task<>(work, then);
    if (state == State.FAILED) {
      task.refuse();
    } else if (several && running.size() >= SHARE) {
      waiting.add(task);
    } else {
      task.start();
    }
  }

  boolean isServing() {
    return state == State.SERVING;
  }

  /** Whether no thread works on it. */
  boolean isIdle() {
    return running.isEmpty();
  }

  /**
   * Looks what it has.
   *
   * @param then gets the replicas if it serves from now on, else null
   */
  void open(Consumer<List<StoredReplica>> then) {
    run(
        () -> {
          if (several) {
            store.close(); // Files that are still open may be those of a disk that was replaced.
            store.checkFolder();
            store.checkWriting();
          }
          return store.open();
        },
        (found, failed) -> {
          if (failed != null && failure == null) {
            LOG.error("The folder of chunks {} cannot be used; it is tried again", name, failed);
          }
          failure = failed == null ? null : failed.toString();
          state = failed == null ? State.SERVING : State.CLOSED;
          then.accept(found);
        });
  }

  /** Looks whether it works, and how much space it has; once for each heartbeat. */
  void measure() {
    badBeats = measuring || failure != null ? badBeats + 1 : 0;
    if (measuring) {
      return;
    }
    measuring = true;
    // Not behind the waiting tasks: a busy disk must not look like one that hangs.
    new Task<>(this::freeIfReadable, this::measured).start();
    checkpoint();
  }

  private Room freeIfReadable() throws IOException {
    store.checkFolder();
    return new Room(store.free(), store.freeReplicas());
  }

  private void measured(Room space, Throwable failed) {
    if (failed != null || !doubted) {
      judge(space, failed);
      return;
    }
    // The listing of a dead or read-only disk can come from the operating system's cache.
    doubted = false;
    Callable<Room> probe =
        () -> {
          store.checkWriting();
          return space;
        };
    new Task<>(probe, this::judge).start();
  }

  private void judge(Room space, Throwable failed) {
    measuring = false;
    doubted |= failed != null;
    if (failed != null && failure == null) {
      LOG.error("The folder of chunks {} cannot be used; it is tried again", name, failed);
    } else if (failed == null && failure != null) {
      LOG.info("The folder of chunks {} can be used again", name);
    }
    failure = failed == null ? null : failed.toString();
    free = failed == null ? Math.max(0, space.bytes() - world.settings.keptFree()) : 0;
    overdrawnFrom = free > 0 ? Long.MAX_VALUE : overdrawnFrom;
    freeReplicas = failed == null ? space.replicas() : 0;
  }

  private void checkpoint() {
    if (checkpointing || !store.needsCheckpoints()) {
      return;
    }
    checkpointing = true;
    long now = world.now();
    run(
        () -> {
          store.checkpoint(now);
          return null;
        },
        (nothing, failed) -> {
          if (failed != null && !checkpointFails && isServing()) {
            LOG.warn("The journal of {} is kept until a checkpoint succeeds", name, failed);
          }
          checkpointing = false;
          checkpointFails = failed != null;
        });
  }

  /** Whether its folder failed when last tried. Even a read opens its files for writing. */
  boolean isUnreadable() {
    return failure != null;
  }

  /** For how many heartbeats it has failed or hung. */
  long badBeats() {
    return badBeats;
  }

  /** What new bytes may take. */
  long free() {
    return isServing() ? free : 0;
  }

  long freeReplicas() {
    return freeReplicas;
  }

  /** Takes space for bytes that are to be appended; false if there is none. */
  boolean takeSpace(long bytes) {
    if (bytes > free()) {
      return false;
    }
    free -= bytes;
    return true;
  }

  /**
   * Lets a compaction go a little beyond the space. Further ones wait until the emptied packs are
   * gone.
   */
  boolean overdraw(long bytes) {
    overdrawnFrom = Math.min(overdrawnFrom, usedBytes);
    return isServing() && usedBytes + bytes - overdrawnFrom <= MAX_OVERDRAFT;
  }

  /** All its tasks fail, even those that a thread still works on. */
  void giveUp() {
    state = State.FAILED;
    failure = failure == null ? "the disk does not answer" : failure;
    List<Task<?>> all = new ArrayList<>(running);
    all.addAll(waiting);
    waiting.clear();
    duplicates.clear();
    all.forEach(Task::refuse);
  }

  /** The same folder, to be opened again. */
  ChunkDisk anew() {
    ChunkDisk next = new ChunkDisk(world, name, files, several);
    next.failure = failure;
    return next;
  }

  ChunkServerStatus.Disk status() {
    String why = failure == null ? "" : failure;
    return isServing()
        ? new ChunkServerStatus.Disk(name, false, why, usedBytes, free, store.journalBytes())
        : new ChunkServerStatus.Disk(name, true, why, 0, 0, 0);
  }
}
