package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica on disk: a file with the data alone, and a {@link ReplicaLog} beside it. This class
 * keeps track of its damage; {@link ReplicaFiles} reads the files, and {@link ReplicaChanges}
 * writes them.
 *
 * <p>One thread at a time may change a replica; any number may read meanwhile.
 */
@InternalApi
public final class StoredReplica {
  private static final Logger LOGGER = LoggerFactory.getLogger(StoredReplica.class);

  final ReplicaFiles files;
  private final AtomicReference<DamagedException> damage;
  private long verifiedVersion;

  /**
   * @param damage null if none is known
   */
  StoredReplica(ReplicaFiles files, DamagedException damage) {
    this.files = files;
    this.damage = new AtomicReference<>(damage);
  }

  /**
   * What was read.
   *
   * @param length of the replica at that moment
   */
  public record Found(byte[] bytes, long length) {}

  private interface Change {
    void with(ReplicaChanges changes) throws IOException;
  }

  /** The chunk's number. */
  public long handle() {
    return files.handle;
  }

  /** The highest version that it has taken; 0 if that is not known any more. */
  public long version() {
    return files.version;
  }

  /** How many bytes it has. */
  public long length() {
    return files.length;
  }

  /**
   * Whether it was found with data of which its log does not tell. A crash during an append leaves
   * that, and so does a log that has lost its end: then the data were acknowledged, and the length
   * is too short. The data stay until the next cut or append, so that a restart finds them again. A
   * replica is also torn if the disk's journal has lost entries that may be its own.
   */
  public boolean isTorn() {
    return files.torn;
  }

  /** Whether it has grown, or may have, since it took its version. */
  public boolean grownInVersion() {
    return files.grownInVersion;
  }

  /** What is wrong with it; null if nothing is known to be. */
  public String damage() {
    DamagedException known = damage.get();
    return known == null ? null : known.getMessage();
  }

  /** Whether all that is known to be wrong with it is that the disk fails to read it. */
  public boolean isUnreadable() {
    DamagedException known = damage.get();
    return known != null && known.isUnreadable();
  }

  /** Appends, all or nothing; all pieces share their syncs. */
  public void append(List<Piece> pieces) throws IOException {
    append(pieces, false);
  }

  /** The same; if {@code cached}, even a large append goes through the page cache. */
  public void append(List<Piece> pieces, boolean cached) throws IOException {
    change(changes -> changes.append(pieces, cached));
  }

  /** Takes a higher version, durably. */
  public void takeVersion(long newVersion) throws IOException {
    change(changes -> changes.takeVersion(newVersion));
  }

  /** Cuts off, durably, what lies beyond a length that it has. */
  public void cut(long length) throws IOException {
    change(changes -> changes.cut(length));
  }

  /**
   * Reads whole blocks, checks them, and gives what was asked for of them (§5.2).
   *
   * @return fewer bytes only where the replica ends
   * @throws DamagedException if a block does not fit its checksum, or cannot be read
   */
  public Found read(long offset, int max) throws IOException {
    return noting(() -> files.read(offset, max));
  }

  /**
   * Gives bytes with their checksums, for a reader that verifies them. The caller closes those that
   * are in their file.
   *
   * @return null if {@link #read} must serve it: the replica is damaged, or no block is asked for
   *     whole
   */
  public Unverified readUnverified(long offset, int max) throws IOException {
    return damage() == null ? noting(() -> files.readUnverified(offset, max)) : null;
  }

  /**
   * What another process of this machine needs to read it.
   *
   * @param end of the bytes that the reader wants
   * @return null if {@link #read} must serve it: the replica is damaged, torn or too short
   */
  public LocalReplica forLocalReader(long end) throws IOException {
    Path folder = files.store.files.path().orElse(null);
    if (folder == null || damage() != null || isTorn() || length() < end) {
      return null;
    }
    Extent now = noting(files::extent);
    int[] sums = new int[now.blocks()];
    Arrays.setAll(sums, now::sum);
    return new LocalReplica(folder.toString(), handle(), now.length(), sums);
  }

  /** Whether these bytes stand there. */
  public boolean holds(long offset, byte[] bytes) throws IOException {
    return Arrays.equals(read(offset, bytes.length).bytes(), bytes);
  }

  /**
   * Reads both files whole and checks them; once for each version, as orders are repeated.
   *
   * @throws DamagedException if a read or a restart would find damage
   */
  public void verifyAll() throws IOException {
    change(none -> {});
    if (verifiedVersion != version()) {
      verifyFiles();
      verifiedVersion = version();
    }
  }

  /** Forgets that it was unreadable if both files can be read whole, and pass their checks. */
  void verifyAgain() throws IOException {
    DamagedException known = damage.get();
    verifyFiles();
    if (known.isUnreadable()) {
      damage.compareAndSet(known, null);
    }
  }

  private void verifyFiles() throws IOException {
    verifyLog();
    for (long at = 0; at < length(); at += GfsLimits.BLOCK) {
      read(at, GfsLimits.BLOCK);
    }
  }

  /**
   * Reads the log from the disk, even if its checksums are in memory.
   *
   * @throws DamagedException if it is not what was written
   */
  public void verifyLog() throws IOException {
    noting(files::readLog);
  }

  /**
   * Looks whether somebody else has cut or deleted its files. What was changed within them shows
   * when it is read.
   */
  public void inspect() throws IOException {
    try {
      files.checkLengths();
    } catch (DamagedException damaged) {
      note(damaged);
    }
  }

  /**
   * Changes the files, unless the replica is damaged. To write a part of a sector the operating
   * system reads the rest, so a change may fail for a bad one. Reading the files' ends tells that
   * from a failure to write, which leaves the replica as good as it was.
   */
  private void change(Change change) throws IOException {
    String known = damage();
    if (known != null) {
      throw new DamagedException(known);
    }
    try {
      synchronized (files) {
        ReplicaChanges changes = new ReplicaChanges(files);
        changes.settle();
        change.with(changes);
      }
    } catch (DamagedException damaged) {
      throw note(damaged);
    } catch (IOException failed) {
      try {
        files.readEnds();
      } catch (DamagedException damaged) {
        throw note(damaged);
      } catch (IOException too) {
        // It says nothing about the replica, so the first failure stands.
      }
      throw failed;
    }
  }

  private <T> T noting(ReadErrors.Read<T> read) throws IOException {
    try {
      return read.run();
    } catch (DamagedException damaged) {
      throw note(damaged);
    }
  }

  /** Wrong bytes stay wrong, so a failure to read them does not take their place. */
  private DamagedException note(DamagedException found) {
    if (damage.getAndUpdate(known -> known == null || known.isUnreadable() ? found : known)
        == null) {
      logDamage();
      files.store.newlyDamaged.add(handle());
    }
    return found;
  }

  void logDamage() {
    LOGGER.warn("Replica {} is damaged: {}", FileNames.of(handle()), damage());
  }
}
