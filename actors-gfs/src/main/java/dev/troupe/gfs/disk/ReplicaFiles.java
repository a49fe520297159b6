package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.disk.StoredReplica.Found;
import dev.troupe.net.FileBytes;
import java.io.IOException;
import java.util.Arrays;

/**
 * The two files of a replica, what is known of them, and how they are read. {@link ReplicaChanges}
 * writes them, and holds this object's lock meanwhile.
 */
final class ReplicaFiles {
  final ChunkStore store;
  final long handle;

  /** Whether it is a copy that is no replica yet. */
  volatile boolean copy;

  volatile long version;
  volatile long length;
  volatile boolean torn;
  boolean grownInVersion;
  int logLength;

  /** That of the log's last record. */
  int check;

  /** Whether the ends of the files, or what a crash would leave of them, are in doubt. */
  boolean unsettled;

  /** Whether a crash may bring back the log as it was before it was written anew. */
  boolean renamed;

  /** Whether a crash may take the files' names, which the journal would give back. */
  boolean unnamed;

  ReplicaFiles(ChunkStore store, long handle) {
    this.store = store;
    this.handle = handle;
  }

  String data() {
    return copy ? FileNames.COPY + FileNames.data(handle) : FileNames.data(handle);
  }

  String log() {
    return copy ? FileNames.COPY + FileNames.log(handle) : FileNames.log(handle);
  }

  /** Finds the replica as it was left. */
  void load() throws IOException {
    long dataBytes = lengthOf(data());
    int bytes = (int) lengthOf(log());
    ReplicaLog.State state = ReplicaLog.read(handle, bytesOf(log(), 0, bytes));
    version = state.version();
    length = state.extent().length();
    logLength = state.length();
    check = state.check();
    long behind = dataBytes - length;
    torn = behind > 0 || store.tornMarks.has(handle);
    grownInVersion = state.grownInVersion() || torn;
    unsettled = true; // The process before may have been killed between a write and its sync.
    if (behind < 0) {
      throw new DamagedException("the last " + -behind + " bytes are gone");
    }
    if (behind > ChunkStore.BATCH && !state.cut()) {
      throw new DamagedException("nothing is known of the last " + behind + " bytes");
    }
  }

  /** The length with the checksums. */
  Extent extent() throws IOException {
    Extent known = length == 0 ? Extent.EMPTY : store.extents.get(this);
    if (known != null) {
      return known;
    }
    synchronized (this) {
      Extent read = readLog();
      store.extents.put(this, read);
      return read;
    }
  }

  /** Lets readers see a change. */
  void show(Extent extent) {
    store.extents.put(this, extent);
    length = extent.length();
  }

  /** Reads the whole log, which must be what was written. */
  synchronized Extent readLog() throws IOException {
    ReplicaLog.State state = ReplicaLog.read(handle, bytesOf(log(), 0, logLength));
    if (state.length() != logLength || state.check() != check) {
      throw new DamagedException("its log has lost its end");
    }
    return state.extent();
  }

  /** Reads whole blocks, checks them, and gives what was asked for of them (§5.2). */
  Found read(long offset, int max) throws IOException {
    long known = length;
    if (max == 0 || offset >= known) {
      return new Found(new byte[0], known);
    }
    Extent now = extent();
    long end = Math.min(now.length(), offset + max);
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

  /**
   * Leaves the check to the reader, except for blocks of which it gets only a part.
   *
   * @return null if the range has no whole block
   */
  Unverified readUnverified(long offset, int max) throws IOException {
    if (offset >= length) {
      return null;
    }
    Extent now = extent();
    long end = Math.min(now.length(), offset + max);
    int whole = (int) ((offset + GfsLimits.BLOCK - 1) / GfsLimits.BLOCK);
    if (whole >= now.blocks() || (long) whole * GfsLimits.BLOCK + now.filled(whole) > end) {
      return null;
    }
    int first = (int) (offset / GfsLimits.BLOCK);
    int[] sums = new int[(int) ((end - 1) / GfsLimits.BLOCK) - first + 1];
    for (int i = 0; i < sums.length; i++) {
      sums[i] = sumOfPart(now, first + i, offset, end);
    }
    int count = (int) (end - offset);
    FileBytes inFile = store.files.cache(data(), offset, count).orElse(null);
    byte[] bytes = inFile == null ? bytesOf(data(), offset, count) : null;
    return new Unverified(bytes, inFile, sums, now.length());
  }

  private int sumOfPart(Extent now, int block, long offset, long end) throws IOException {
    long begin = (long) block * GfsLimits.BLOCK;
    int from = (int) Math.max(0, offset - begin);
    int to = (int) Math.min(now.filled(block), end - begin);
    if (to - from == now.filled(block)) {
      return now.sum(block);
    }
    byte[] bytes = bytesOf(data(), begin, now.filled(block));
    verify(now, block, bytes, 0);
    return Checksums.of(bytes, from, to - from);
  }

  private static void verify(Extent now, int block, byte[] bytes, int from)
      throws DamagedException {
    int filled = now.filled(block);
    if (bytes.length < from + filled || Checksums.of(bytes, from, filled) != now.sum(block)) {
      throw new DamagedException("block " + block + " is not what was written");
    }
  }

  /** Fails if somebody else has cut or deleted a file. */
  void checkLengths() throws IOException {
    if (lengthOf(data()) < length || lengthOf(log()) < logLength) {
      throw new DamagedException("its files are shorter than they were");
    }
  }

  /** Fails if the last sector of a file cannot be read. */
  void readEnds() throws IOException {
    bytesOf(data(), Math.max(0, length - 1), 1);
    bytesOf(log(), logLength - 1, 1);
  }

  private long lengthOf(String file) throws IOException {
    return ReadErrors.judged(store.files, file, () -> store.files.length(file));
  }

  private byte[] bytesOf(String file, long offset, int count) throws IOException {
    return ReadErrors.judged(store.files, file, () -> store.files.read(file, offset, count));
  }
}
