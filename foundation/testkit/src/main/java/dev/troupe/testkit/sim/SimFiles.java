package dev.troupe.testkit.sim;

import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * A folder of files on a node's simulated disk, with the semantics that crash-safe code must live
 * with: bytes are durable after {@link #sync}, names (create, rename, delete) after {@link
 * #syncFolder}. A crash keeps a drawn prefix of the unsynced changes of names, and of each file a
 * drawn prefix of its unsynced bytes (a torn write), which may have {@link #leavesHoles holes}.
 *
 * <p>Operations take no virtual time. They fail with the disk's faults.
 */
public final class SimFiles {
  private static final class Content {
    /** With room for appends beyond {@link #length}. */
    byte[] bytes;

    int length;
    int synced;

    /** What a crash may bring back: the durable bytes before a cut that is not synced. */
    byte[] uncut;

    Content(byte[] bytes) {
      this.bytes = bytes;
      this.length = bytes.length;
    }

    void append(byte[] more) {
      int end = length + more.length;
      if (end > bytes.length) {
        bytes = Arrays.copyOf(bytes, Math.max(end, length + length / 2));
      }
      System.arraycopy(more, 0, bytes, length, more.length);
      length = end;
    }

    byte[] copy() {
      return Arrays.copyOf(bytes, length);
    }

    void crash(SplittableRandom random, boolean holes) {
      if (uncut != null && random.nextBoolean()) {
        bytes = uncut;
        length = uncut.length;
      } else {
        int unsynced = length - synced;
        int kept = synced + random.nextInt(unsynced + 1);
        if (holes && unsynced > 0 && random.nextBoolean()) {
          loseSectors(random);
          kept = random.nextBoolean() ? length : kept;
        }
        length = kept;
      }
      uncut = null;
      synced = length;
    }

    private void loseSectors(SplittableRandom random) {
      int unit = random.nextBoolean() ? SECTOR : PAGE;
      double share = random.nextDouble();
      for (int at = synced - synced % unit; at < length; at += unit) {
        if (random.nextDouble() < share) {
          Arrays.fill(bytes, Math.max(at, synced), Math.min(at + unit, length), (byte) 0);
        }
      }
    }
  }

  private static final int SECTOR = 512;
  private static final int PAGE = 4096;

  /** Bytes that one read of an opened file gives at most. */
  private static final int PIECE = 4096;

  private final DiskFaults faults;
  private final SplittableRandom random;
  private final Runnable point;
  private final ArrayDeque<Runnable> unsyncedNames = new ArrayDeque<>();
  private TreeMap<String, Content> now = new TreeMap<>();
  private final TreeMap<String, Content> durable = new TreeMap<>();
  private boolean holes;

  /** The keys of {@link #now}; null after a change. */
  private List<String> names;

  /**
   * @param point called before each change, a point at which the node may be paused
   */
  SimFiles(DiskFaults faults, SplittableRandom random, Runnable point) {
    this.faults = faults;
    this.random = random;
    this.point = point;
  }

  /** Files without a node, for a test that calls them itself; the seed decides their crashes. */
  public static SimFiles standalone(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return new SimFiles(new DiskFaults(random.split()), random, () -> {});
  }

  /**
   * Lets a crash also lose any sectors (512 bytes) or pages (4 KiB) within the unsynced bytes that
   * it keeps, as a disk does that writes them in its own order. They then read as zeros.
   */
  public void leavesHoles(boolean leaves) {
    holes = leaves;
  }

  /** What a node's crash does to its files; for those that are {@link #standalone}. */
  public void losePower() {
    crash();
  }

  /**
   * Creates the file, or replaces it by a new one, and writes the bytes; nothing of it is durable
   * yet.
   */
  public void write(String name, byte[] bytes) throws IOException {
    mayFail();
    Content created = new Content(bytes.clone());
    change(files -> files.put(name, created));
  }

  /** Appends to a file, which is created if it is not there. */
  public void append(String name, byte[] bytes) throws IOException {
    mayFail();
    Content content = now.get(name);
    if (content == null) {
      write(name, bytes);
      return;
    }
    content.append(bytes);
  }

  /** Makes the bytes of the file durable, not its name. */
  public void sync(String name) throws IOException {
    mayFail();
    Content content = existing(name);
    content.synced = content.length;
    content.uncut = null;
  }

  /**
   * Cuts off what lies beyond a length, on a full disk too; a crash before the next sync may bring
   * it back.
   */
  public void truncate(String name, int length) throws IOException {
    mayFailButForRoom();
    Content content = existing(name);
    if (length < content.length) {
      if (content.uncut == null) {
        content.uncut = Arrays.copyOf(content.bytes, content.synced);
      }
      content.bytes = Arrays.copyOf(content.bytes, length);
      content.length = length;
      content.synced = Math.min(content.synced, length);
    }
  }

  /** Bit rot: turns around one bit of a file, which notices nothing. */
  public void rot(String name, int offset) throws IOException {
    Content content = existing(name);
    if (offset >= content.length) {
      throw new ArrayIndexOutOfBoundsException(offset);
    }
    content.bytes[offset] ^= 1;
  }

  /** A file is gone for good, and nobody has deleted it. */
  public void lose(String name) {
    applyNames(unsyncedNames.size());
    now.remove(name);
    names = null;
    durable.remove(name);
  }

  /** The disk is broken, and an empty one is in its place. */
  public void loseAll() {
    unsyncedNames.clear();
    now.clear();
    names = null;
    durable.clear();
  }

  /**
   * What would be there of a file after a loss of power that takes all that it can, whatever the
   * disk's faults; null if there would be no such file.
   */
  public byte[] durable(String name) {
    Content content = durable.get(name);
    return content == null ? null : Arrays.copyOf(content.bytes, content.synced);
  }

  /** As {@link #durable}, without a copy; valid until the file changes. */
  @InternalApi
  public ByteBuffer durableView(String name) {
    Content content = durable.get(name);
    return content == null
        ? null
        : ByteBuffer.wrap(content.bytes, 0, content.synced).asReadOnlyBuffer();
  }

  /** Gives the file another name, at once or not at all; an older file of that name is replaced. */
  public void rename(String from, String to) throws IOException {
    mayFail();
    Content content = existing(from);
    change(
        files -> {
          files.remove(from);
          files.put(to, content);
        });
  }

  /** Removes a file, on a full disk too; no effect if it is not there. */
  public void delete(String name) throws IOException {
    mayFailButForRoom();
    change(files -> files.remove(name));
  }

  /** Makes all names durable, on a full disk too: what was created, renamed, deleted. */
  public void syncFolder() throws IOException {
    mayFailButForRoom();
    applyNames(unsyncedNames.size());
  }

  /** All bytes of a file, synced or not. */
  public byte[] read(String name) throws IOException {
    throwIfAny(faults.nextRead());
    return existing(name).copy();
  }

  /** A part of a file, synced or not; fewer bytes only where the file ends. */
  public byte[] read(String name, int offset, int count) throws IOException {
    throwIfAny(faults.nextRead());
    Content content = existing(name);
    int from = Math.min(offset, content.length);
    return Arrays.copyOfRange(content.bytes, from, Math.min(from + count, content.length));
  }

  /** How many bytes a file has, synced or not. */
  public int length(String name) throws IOException {
    return existing(name).length;
  }

  /** How many bytes all files have, synced or not. */
  @InternalApi
  public long usedBytes() {
    long used = 0;
    for (Content content : now.values()) {
      used += content.length;
    }
    return used;
  }

  /** Whether the disk takes no more. */
  public boolean isFull() {
    return faults.isFull();
  }

  /**
   * Opens a file to be read from its beginning, synced or not, a bounded piece at a time, each of
   * which may fail.
   */
  public InputStream open(String name) throws IOException {
    throwIfAny(faults.nextRead());
    byte[] bytes = existing(name).copy();
    return new FilterInputStream(new ByteArrayInputStream(bytes)) {
      @Override
      public int read() throws IOException {
        throwIfAny(faults.nextRead());
        return super.read();
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        throwIfAny(faults.nextRead());
        return super.read(into, offset, Math.min(length, PIECE));
      }
    };
  }

  /** Whether there is such a file. */
  public boolean exists(String name) {
    return now.containsKey(name);
  }

  /** The names of all files, sorted. */
  public List<String> list() {
    if (names == null) {
      names = List.copyOf(now.keySet());
    }
    return names;
  }

  void crash() {
    applyNames(random.nextInt(unsyncedNames.size() + 1));
    unsyncedNames.clear();
    for (Content content : durable.values()) {
      content.crash(random, holes);
    }
    now = new TreeMap<>(durable);
    names = null;
  }

  private void change(java.util.function.Consumer<TreeMap<String, Content>> change) {
    change.accept(now);
    names = null;
    unsyncedNames.add(() -> change.accept(durable));
  }

  private void applyNames(int count) {
    for (int i = 0; i < count; i++) {
      unsyncedNames.remove().run();
    }
  }

  private Content existing(String name) throws FileNotFoundException {
    Content content = now.get(name);
    if (content == null) {
      throw new FileNotFoundException("no simulated file " + name);
    }
    return content;
  }

  private void mayFail() throws IOException {
    point.run();
    throwIfAny(faults.nextWrite());
  }

  private void mayFailButForRoom() throws IOException {
    point.run();
    throwIfAny(faults.nextWithoutRoom());
  }

  private static void throwIfAny(IOException failure) throws IOException {
    if (failure != null) {
      throw failure;
    }
  }
}
