package dev.troupe.gfs.disk;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All replicas on one disk of a chunkserver. Every method blocks, unless it says otherwise. */
@InternalApi
public final class ChunkStore implements AutoCloseable {
  /** The most bytes that are appended to a replica at once. */
  public static final int BATCH = 8 << 20;

  /** The data and their log. */
  @InternalApi public static final int FILES_OF_A_REPLICA = 2;

  private static final String PROBE = FileNames.NEW + "probe";
  private static final Logger LOGGER = LoggerFactory.getLogger(ChunkStore.class);

  final ChunkFiles files;
  final boolean sync;
  final boolean direct;
  final ExtentCache extents = new ExtentCache();
  final TornMarks tornMarks;
  final Queue<Long> newlyDamaged = new ConcurrentLinkedQueue<>();
  volatile Journal journal;
  private final StoreOpening opening;

  /** Handles of which a failed creation or adoption may have left files. */
  private final Set<Long> unfinished = ConcurrentHashMap.newKeySet();

  private final Leftovers failedReplicas = new Leftovers(this::deleteUnfinished);
  private final Leftovers failedCopies = new Leftovers(handle -> deleteDurably(copyFiles(handle)));

  /**
   * A store in which each change syncs the files of its replica.
   *
   * @param sync whether bytes are durable before they count as appended; else they are in the
   *     operating system's memory, and survive the end of this process but no loss of power
   */
  public ChunkStore(ChunkFiles files, boolean sync) {
    this(files, sync, JournalLimits.OFF);
  }

  /** A store with a journal. Open it first, and call {@link #checkpoint} regularly. */
  public ChunkStore(ChunkFiles files, boolean sync, JournalLimits limits) {
    this(files, sync, limits, false);
  }

  /**
   * The same, with a choice.
   *
   * @param direct whether large appends that are synced pass the page cache by
   */
  public ChunkStore(ChunkFiles files, boolean sync, JournalLimits limits, boolean direct) {
    this.files = files;
    this.direct = direct;
    this.sync = sync;
    this.tornMarks = new TornMarks(files);
    this.journal = new Journal(files, limits);
    this.opening = new StoreOpening(this, limits);
  }

  /**
   * Finds all replicas, damaged ones too.
   *
   * @throws IOException only for a failure that is not one replica's
   */
  public List<StoredReplica> open() throws IOException {
    return opening.open();
  }

  /**
   * Reads a replica again if it {@link StoredReplica#isUnreadable was unreadable}.
   *
   * @return the replica as it is now, which may be good again
   */
  public StoredReplica readAgain(StoredReplica replica) throws IOException {
    if (!replica.isUnreadable()) {
      return replica;
    }
    StoredReplica now = replica;
    if (replica.version() == 0) {
      files.syncFolder(); // The files may be those of a copy whose adoption has failed.
      now = opening.load(replica.handle());
    } else {
      replica.verifyAgain();
    }
    if (now.damage() == null) {
      LOGGER.info("Replica {} can be read again", FileNames.of(now.handle()));
    }
    return now;
  }

  /** Makes an empty replica, durably. */
  public StoredReplica create(long handle, long version) throws IOException {
    failedReplicas.spare(handle);
    try {
      if (!unfinished.add(handle) || journal.holds(handle)) {
        makeWay(handle);
      }
      tornMarks.remove(handle);
      StoredReplica made = make(new ReplicaFiles(this, handle), version);
      unfinished.remove(handle);
      return made;
    } catch (IOException failed) {
      failedReplicas.add(handle);
      throw failed;
    }
  }

  /** Begins a copy, which is no replica before it is {@link #adopt adopted}. */
  public StoredReplica beginCopy(long handle) throws IOException {
    failedCopies.spare(handle);
    try {
      return make(copyFiles(handle), 0);
    } catch (IOException failed) {
      failedCopies.add(handle);
      throw failed;
    }
  }

  private ReplicaFiles copyFiles(long handle) {
    ReplicaFiles copy = new ReplicaFiles(this, handle);
    copy.copy = true;
    return copy;
  }

  private static StoredReplica make(ReplicaFiles replica, long version) throws IOException {
    new ReplicaChanges(replica).create(version);
    return new StoredReplica(replica, null);
  }

  /** Makes a copy the replica of its chunk, durably and in the place of an older one. */
  public StoredReplica adopt(StoredReplica copy, long version) throws IOException {
    failedReplicas.spare(copy.handle());
    try {
      copy.takeVersion(version);
      return rename(copy);
    } catch (IOException failed) {
      failedCopies.add(copy.handle());
      throw failed;
    }
  }

  /** Adopts a copy of a chunk that has no replica here, so that a failure need leave no files. */
  public StoredReplica adoptAsFirst(StoredReplica copy, long version) throws IOException {
    try {
      return adopt(copy, version);
    } catch (IOException failed) {
      failedReplicas.add(copy.handle());
      throw failed;
    }
  }

  private StoredReplica rename(StoredReplica copy) throws IOException {
    unfinished.add(copy.handle());
    if (journal.holds(copy.handle())) {
      makeWay(copy.handle());
    }
    String data = copy.files.data();
    String log = copy.files.log();
    copy.files.copy = false;
    files.rename(data, copy.files.data());
    files.rename(log, copy.files.log());
    tornMarks.remove(copy.handle());
    files.syncFolder(); // the adopted copy's names
    unfinished.remove(copy.handle());
    return copy;
  }

  /** A replay must not mix the entries or the files of an older replica with the new one's. */
  private void makeWay(long handle) throws IOException {
    deleteDurably(new ReplicaFiles(this, handle));
    journal.forget(handle);
  }

  private void deleteUnfinished(long handle) throws IOException {
    makeWay(handle);
    unfinished.remove(handle);
  }

  /** Removes a replica, durably, or a copy that is not needed. */
  public void delete(StoredReplica replica) throws IOException {
    try {
      deleteDurably(replica.files);
    } catch (IOException failed) {
      if (replica.files.copy) {
        failedCopies.add(replica.handle());
      }
      throw failed;
    }
    try {
      if (!replica.files.copy) {
        journal.forget(replica.handle());
      }
    } catch (IOException failed) {
      // A full disk must be able to delete. A replay can then bring the replica back as it was.
      LOGGER.debug("The journal keeps replica {}", FileNames.of(replica.handle()), failed);
    }
  }

  private void deleteDurably(ReplicaFiles replica) throws IOException {
    deleteFiles(replica);
    files.syncFolder(); // Without its entries, a replica that came back could be too short.
  }

  void deleteFiles(ReplicaFiles replica) throws IOException {
    // Without its log the data would be worth nothing, so the log goes last.
    files.delete(replica.data());
    files.delete(replica.log());
    journal.syncs.deleted(replica);
    if (!replica.copy) {
      tornMarks.remove(replica.handle);
    }
  }

  /**
   * Deletes the {@code Leftovers}, and makes space in the journal if that is due; one call at a
   * time.
   *
   * @param nanos the monotonic time
   */
  public void checkpoint(long nanos) throws IOException {
    failedCopies.deleteAll();
    failedReplicas.deleteAll();
    journal.checkpoint(nanos);
  }

  /** Whether {@link #checkpoint} has work, now or later; does not block. */
  public boolean needsCheckpoints() {
    return journal.bytes() > 0 || !failedReplicas.isEmpty() || !failedCopies.isEmpty();
  }

  /** The size of the journal; does not block. */
  public long journalBytes() {
    return journal.bytes();
  }

  /** Gives the handles of replicas that were found damaged since the last call; does not block. */
  public void takeDamaged(LongConsumer each) {
    for (Long handle = newlyDamaged.poll(); handle != null; handle = newlyDamaged.poll()) {
      each.accept(handle);
    }
  }

  /** Fails if the folder as a whole cannot be read, but not for a lack in this process. */
  public void checkFolder() throws IOException {
    try {
      files.checkFolder();
    } catch (IOException failed) {
      if (!ReadErrors.isExcused(failed)) {
        throw failed;
      }
    }
  }

  /** Fails if the disk is read-only or fails to write, but not if it is only full. */
  public void checkWriting() throws IOException {
    try {
      files.create(PROBE);
      files.append(PROBE, 0, new byte[1], 1);
      files.sync(PROBE);
      files.delete(PROBE);
    } catch (IOException failed) {
      if (!ReadErrors.isExcused(failed) || ReadErrors.isReadOnly(failed)) {
        throw failed;
      }
    }
  }

  /** How many bytes the disk has left. */
  public long free() throws IOException {
    return files.free();
  }

  /** For how many more replicas the disk has inodes. */
  public long freeReplicas() {
    return Math.max(0, files.freeFiles()) / FILES_OF_A_REPLICA;
  }

  /** Asks anew for each replica, since other writers can take many inodes within a heartbeat. */
  public void requireInodes() throws IOException {
    if (freeReplicas() == 0) {
      throw new IOException("No space left on device: the disk is short of inodes");
    }
  }

  @Override
  public void close() {
    files.close();
  }
}
