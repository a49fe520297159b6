package dev.troupe.aurora.scratch;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.SqlException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * A sparse temporary file, each block of which lies on the heap or on the disk. Its methods block,
 * and fail with {@link SqlException}. For one thread at a time.
 */
public final class ScratchFile {
  private static final int BLOCK_BYTES = 4096;
  private static final int RESERVED_AT_ONCE = 1 << 20;

  private final Scratch scratch;
  private final Map<Integer, byte[]> onHeap = new HashMap<>();
  private final BitSet onDisk = new BitSet();
  private FileChannel channel;
  private long reserved;
  private long used;
  private long size;

  /** Takes no space until it is written. */
  public ScratchFile(Scratch scratch) {
    this.scratch = scratch;
  }

  /** In bytes. */
  public long size() {
    return size;
  }

  /** Fills the start of the array. Bytes that were never written are zeros. */
  public void read(long position, byte[] into, int length) {
    eachBlock(position, into, length, this::readBlock);
  }

  /** Writes a copy of the bytes. */
  public void write(long position, byte[] bytes) {
    eachBlock(position, bytes, bytes.length, this::writeBlock);
    size = Math.max(size, position + bytes.length);
  }

  /** Sets the size, and keeps the space for later writes. */
  public void truncate(long bytes) {
    size = bytes;
  }

  private interface Transfer {
    void move(int block, int offset, ByteBuffer bytes) throws IOException;
  }

  private static void eachBlock(long position, byte[] bytes, int length, Transfer transfer) {
    try {
      for (int done = 0; done < length; ) {
        int offset = (int) ((position + done) % BLOCK_BYTES);
        int count = Math.min(length - done, BLOCK_BYTES - offset);
        int block = Math.toIntExact((position + done) / BLOCK_BYTES);
        transfer.move(block, offset, ByteBuffer.wrap(bytes, done, count));
        done += count;
      }
    } catch (IOException e) {
      throw new SqlException(Reason.UNAVAILABLE, "a temporary file has failed: " + e);
    }
  }

  private void readBlock(int block, int offset, ByteBuffer into) throws IOException {
    if (onDisk.get(block)) {
      long at = (long) block * BLOCK_BYTES + offset;
      for (int count = 0; count >= 0 && into.hasRemaining(); at += count) {
        count = channel.read(into, at);
      }
    } else if (onHeap.containsKey(block)) {
      into.put(onHeap.get(block), offset, into.remaining());
    }
    into.put(new byte[into.remaining()]);
  }

  private void writeBlock(int block, int offset, ByteBuffer bytes) throws IOException {
    if (!onDisk.get(block) && !onHeap.containsKey(block)) {
      place(block);
    }
    if (onDisk.get(block)) {
      for (long at = (long) block * BLOCK_BYTES + offset; bytes.hasRemaining(); ) {
        at += channel.write(bytes, at);
      }
    } else {
      bytes.get(onHeap.get(block), offset, bytes.remaining());
    }
  }

  private void place(int block) throws IOException {
    if (scratch.prefersHeap() || !reserveBlock()) {
      onHeap.put(block, scratch.allocate(BLOCK_BYTES));
      return;
    }
    if (channel == null) {
      channel = scratch.disk.orElseThrow().open();
    }
    used += BLOCK_BYTES;
    onDisk.set(block);
  }

  private boolean reserveBlock() {
    if (used == reserved
        && scratch.disk.isPresent()
        && scratch.disk.get().reserve(RESERVED_AT_ONCE)) {
      reserved += RESERVED_AT_ONCE;
    }
    return used < reserved;
  }

  /** Gives all space back, and leaves the file empty. */
  public void clear() {
    scratch.release((long) onHeap.size() * BLOCK_BYTES);
    scratch.disk.ifPresent(disk -> disk.release(reserved));
    onHeap.clear();
    onDisk.clear();
    reserved = 0;
    used = 0;
    size = 0;
    FileChannel open = channel;
    channel = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(ScratchFile.class).debug("A temporary file did not close", e);
    }
  }
}
