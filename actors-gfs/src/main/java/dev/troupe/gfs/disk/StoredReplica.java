package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One replica on disk: a file with the data alone, and a {@link ReplicaLog} beside it.
 *
 * <p>Bytes come first, are made durable, and only then does the log tell of them. So after a crash
 * all that the log tells must be there; a replica with data behind that is {@link #isTorn torn}.
 *
 * <p>One thread at a time may change a replica; any number may read meanwhile.
 */
public final class StoredReplica {
  /** From this length on a log is written anew when most of it is out of date. */
  private static final int LONG_LOG = 256 << 10;

  private static final Logger LOGGER = LoggerFactory.getLogger(StoredReplica.class);

  private final ChunkFiles files;
  private final long handle;
  private final AtomicReference<DamagedException> damage = new AtomicReference<>();
  private boolean sync;
  private String name;
  private int logLength;
  private int check;
  private volatile long version;
  private boolean grownInVersion;

  /** Whether the files may have more at their ends than is known here. */
  private boolean unsettled;

  /** Whether a crash may bring back the log as it was before it was written anew. */
  private boolean renamed;

  private volatile Extent extent = Extent.EMPTY;
  private volatile boolean torn;
  private long verifiedVersion;

  private StoredReplica(ChunkFiles files, String name, long handle, boolean sync) {
    this.files = files;
    this.name = name;
    this.handle = handle;
    this.sync = sync;
  }

  /**
   * What was read.
   *
   * @param length of the replica at that moment
   */
  public record Found(byte[] bytes, long length) {}

  private interface Change {
    void run() throws IOException;
  }

  /** Makes an empty replica; its names are not durable yet. */
  static StoredReplica create(
      ChunkFiles files, String name, long handle, long version, boolean sync) throws IOException {
    StoredReplica replica = new StoredReplica(files, name, handle, sync);
    files.create(replica.data());
    files.create(replica.log());
    replica.version = version;
    replica.write(ReplicaLog.begin(handle, version), true);
    return replica;
  }

  /**
   * Finds a replica as it was left.
   *
   * @param mostBehind how many bytes at most a crash leaves behind those of which the log tells
   */
  static StoredReplica load(
      ChunkFiles files, String name, long handle, boolean sync, long mostBehind)
      throws IOException {
    StoredReplica replica = new StoredReplica(files, name, handle, sync);
    try {
      replica.load(mostBehind);
    } catch (DamagedException damaged) {
      replica.damage.set(damaged);
    }
    return replica;
  }

  private void load(long mostBehind) throws IOException {
    long dataBytes = lengthOf(data());
    int bytes = (int) lengthOf(log());
    ReplicaLog.State state = ReplicaLog.read(handle, bytesOf(log(), 0, bytes));
    version = state.version();
    extent = state.extent();
    logLength = state.length();
    check = state.check();
    long behind = dataBytes - extent.length();
    torn = behind > 0;
    grownInVersion = state.grownInVersion() || torn;
    unsettled = torn || bytes > logLength;
    if (behind < 0) {
      throw new DamagedException("the last " + -behind + " bytes are gone");
    }
    if (behind > mostBehind && !state.cut()) {
      throw new DamagedException("nothing is known of the last " + behind + " bytes");
    }
  }

  /** The chunk's number. */
  public long handle() {
    return handle;
  }

  /** The highest version that it has taken; 0 if that is not known any more. */
  public long version() {
    return version;
  }

  /** How many bytes it has. */
  public long length() {
    return extent.length();
  }

  /**
   * Whether it was found with data of which its log does not tell. A crash during an append leaves
   * that, and so does a log that has lost its end: then the data were acknowledged, and the length
   * is too short. The data stay until the next cut or append, so that a restart finds them again.
   */
  public boolean isTorn() {
    return torn;
  }

  /** Whether it has grown, or may have, since it took its version. */
  public boolean grownInVersion() {
    return grownInVersion;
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

  /** Appends, all or nothing, with one sync for all pieces. */
  public void append(List<Piece> pieces) throws IOException {
    change(() -> grow(pieces));
  }

  private void grow(List<Piece> pieces) throws IOException {
    dropTornTail();
    Extent grown = extent;
    for (Piece piece : pieces) {
      grown = grown.with(piece);
    }
    unsettled = true;
    writeData(pieces);
    if (sync) {
      files.sync(data());
    }
    write(ReplicaLog.grown(check, extent, grown), sync);
    extent = grown;
    grownInVersion = true;
    unsettled = false;
    if (logLength > LONG_LOG && logLength > 4 * ReplicaLog.shortest(extent)) {
      shorten();
    }
  }

  private void writeData(List<Piece> pieces) throws IOException {
    long at = extent.length();
    int bytes = pieces.stream().mapToInt(Piece::count).sum();
    if (pieces.size() > 1 && bytes <= GfsLimits.PIECE) {
      // Many small records: copying them together is cheaper than writing each.
      ByteBuffer all = ByteBuffer.allocate(bytes);
      pieces.forEach(piece -> all.put(piece.bytes(), 0, piece.count()));
      files.append(data(), at, all.array(), bytes);
      return;
    }
    for (Piece piece : pieces) {
      files.append(data(), at, piece.bytes(), piece.count());
      at += piece.count();
    }
  }

  /** Many small appends leave many records of each block, of which only the last one counts. */
  private void shorten() {
    ReplicaLog anew = ReplicaLog.anew(handle, version, extent, grownInVersion);
    String next = ChunkStore.NEW + log();
    byte[] bytes = anew.bytes();
    try {
      files.create(next);
      files.append(next, 0, bytes, bytes.length);
      files.sync(next);
      files.rename(next, log());
      logLength = bytes.length;
      check = anew.check();
      renamed = true;
      settle();
    } catch (IOException failed) {
      // Both logs tell the same. The next change syncs the folder, or another one tries again.
      LOGGER.debug("The log of replica {} stays long", name, failed);
    }
  }

  /** Takes a higher version, durably. */
  public void takeVersion(long newVersion) throws IOException {
    change(() -> writeVersion(newVersion));
  }

  private void writeVersion(long newVersion) throws IOException {
    unsettled = true;
    syncData();
    write(ReplicaLog.after(check, 1).version(newVersion), true);
    version = newVersion;
    grownInVersion = false;
    unsettled = false;
  }

  /** The log is about to be synced, and must not tell of bytes that are not. */
  private void syncData() throws IOException {
    if (!sync) {
      files.sync(data());
    }
  }

  /** Cuts off, durably, what lies beyond a length that it has. */
  public void cut(long length) throws IOException {
    change(() -> shrink(length));
  }

  private void shrink(long length) throws IOException {
    dropTornTail();
    if (length == extent.length()) {
      return;
    }
    int filled = (int) (length % GfsLimits.BLOCK);
    int sum = Checksums.of(read(length - filled, filled).bytes(), 0, filled);
    unsettled = true;
    syncData();
    write(ReplicaLog.after(check, 1).cut(length, sum), true);
    extent = extent.cut(length, sum);
    files.truncate(data(), length);
    unsettled = false;
  }

  /**
   * Reads whole blocks, checks them, and gives what was asked for of them (§5.2).
   *
   * @return fewer bytes only where the replica ends
   * @throws DamagedException if a block does not fit its checksum, or cannot be read
   */
  public Found read(long offset, int most) throws IOException {
    try {
      return readBlocks(offset, most);
    } catch (DamagedException damaged) {
      throw note(damaged);
    }
  }

  private Found readBlocks(long offset, int most) throws IOException {
    Extent now = extent;
    long end = Math.min(now.length(), offset + most);
    if (end <= offset) {
      return new Found(new byte[0], now.length());
    }
    int first = (int) (offset / GfsLimits.BLOCK);
    int last = (int) ((end - 1) / GfsLimits.BLOCK);
    long from = (long) first * GfsLimits.BLOCK;
    int count = (last - first) * GfsLimits.BLOCK + now.filled(last);
    byte[] bytes = bytesOf(data(), from, count);
    for (int block = first; block <= last; block++) {
      verify(now, block, bytes, (block - first) * GfsLimits.BLOCK);
    }
    boolean all = from == offset && end == from + count;
    return new Found(
        all ? bytes : Arrays.copyOfRange(bytes, (int) (offset - from), (int) (end - from)),
        now.length());
  }

  private void verify(Extent now, int block, byte[] bytes, int from) throws DamagedException {
    int filled = now.filled(block);
    if (bytes.length < from + filled || Checksums.of(bytes, from, filled) != now.sum(block)) {
      throw new DamagedException("block " + block + " is not what was written");
    }
  }

  /**
   * Reads both files whole and checks them; once for each version, as orders are repeated.
   *
   * @throws DamagedException if a read or a restart would find damage
   */
  public void verifyAll() throws IOException {
    change(() -> {});
    if (verifiedVersion != version) {
      verifyFiles();
      verifiedVersion = version;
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
    try {
      ReplicaLog.State state = ReplicaLog.read(handle, bytesOf(log(), 0, logLength));
      if (state.length() != logLength || state.check() != check) {
        throw new DamagedException("its log has lost its end");
      }
      for (long at = 0; at < length(); at += GfsLimits.BLOCK) {
        readBlocks(at, GfsLimits.BLOCK);
      }
    } catch (DamagedException damaged) {
      throw note(damaged);
    }
  }

  /**
   * Looks whether somebody else has cut or deleted its files. What was changed within them shows
   * when it is read.
   */
  public void inspect() throws IOException {
    try {
      if (lengthOf(data()) < extent.length() || lengthOf(log()) < logLength) {
        throw new DamagedException("its files are shorter than they were");
      }
    } catch (DamagedException damaged) {
      note(damaged);
    }
  }

  /** Whether these bytes stand there. */
  public boolean holds(long offset, byte[] bytes) throws IOException {
    return Arrays.equals(read(offset, bytes.length).bytes(), bytes);
  }

  /** Removes it; the names are gone for good after the folder is synced. */
  void delete() throws IOException {
    // Without its log the data would be worth nothing, so the log goes last.
    files.delete(data());
    files.delete(log());
  }

  /** Gives a copy that is durable the name and the syncs of a replica. */
  void becomeReplica(String newName, boolean newSync) throws IOException {
    sync = newSync;
    String oldData = data();
    String oldLog = log();
    name = newName;
    files.rename(oldData, data());
    files.rename(oldLog, log());
  }

  /**
   * Changes the files, unless the replica is damaged. To write a part of a sector the operating
   * system reads the rest, so a change may fail for a bad one. Reading the files' ends tells that
   * from a failure to write, which leaves the replica as good as it was.
   */
  private void change(Change change) throws IOException {
    requireUndamaged();
    try {
      settle();
      change.run();
    } catch (IOException failed) {
      try {
        bytesOf(data(), Math.max(0, length() - 1), 1);
        bytesOf(log(), logLength - 1, 1);
      } catch (DamagedException damaged) {
        throw note(damaged);
      } catch (IOException too) {
        // It says nothing about the replica, so the first failure stands.
      }
      throw failed;
    }
  }

  private void requireUndamaged() throws DamagedException {
    String known = damage();
    if (known != null) {
      throw new DamagedException(known);
    }
  }

  /** Wrong bytes stay wrong, so a failure to read them does not take their place. */
  private DamagedException note(DamagedException found) {
    if (damage.getAndUpdate(known -> known == null || known.isUnreadable() ? found : known)
        == null) {
      logDamage();
    }
    return found;
  }

  void logDamage() {
    LOGGER.warn("Replica {} is damaged: {}", name, damage());
  }

  private long lengthOf(String file) throws IOException {
    return ReadErrors.judged(files, file, () -> files.length(file));
  }

  private byte[] bytesOf(String file, long offset, int count) throws IOException {
    return ReadErrors.judged(files, file, () -> files.read(file, offset, count));
  }

  /** Cuts off what a failed write, or a crash, has left behind the end. */
  private void settle() throws IOException {
    if (renamed) {
      files.syncFolder();
      renamed = false;
    }
    if (unsettled) {
      if (!torn) {
        files.truncate(data(), extent.length());
      }
      files.truncate(log(), logLength);
      files.sync(log());
      unsettled = false;
    }
  }

  private void dropTornTail() throws IOException {
    if (torn) {
      files.truncate(data(), extent.length());
      files.sync(data());
      torn = false;
    }
  }

  private void write(ReplicaLog records, boolean durable) throws IOException {
    byte[] bytes = records.bytes();
    files.append(log(), logLength, bytes, bytes.length);
    if (durable) {
      files.sync(log());
    }
    logLength += bytes.length;
    check = records.check();
  }

  private String data() {
    return name + ChunkStore.DATA;
  }

  private String log() {
    return name + ChunkStore.LOG;
  }
}
