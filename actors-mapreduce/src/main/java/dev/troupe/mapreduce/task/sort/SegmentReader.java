package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.FaultException;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Reads a segment as {@link SegmentWriter} writes it; each block is checked before it is used. */
final class SegmentReader implements Values {

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private final FileChannel file;
  private final int map;
  private final LongConsumer onRead;
  private final long end;
  private final CRC32C sum = new CRC32C();
  private final ByteBuffer header = ByteBuffer.allocate(SegmentWriter.HEADER);

  private long position;
  private byte[] block = {};
  private byte[] stored = {};
  private int blockEnd;
  private int next;
  private int offset;
  private int length;
  private boolean ended;

  /** Reads a range of a file that this map task wrote, or this task itself: {@link Run#OWN}. */
  SegmentReader(FileChannel file, long offset, long length, int map, LongConsumer onRead) {
    this.onRead = onRead;
    this.file = file;
    this.map = map;
    this.position = offset;
    this.end = offset + length;
    this.ended = length == 0;
  }

  /** Goes to the next key, past the values that are left of this one. */
  boolean nextKey() {
    while (hasItem()) {
      boolean isKey = Items.isKey(block, next);
      readItem();
      if (isKey) {
        return true;
      }
    }
    return false;
  }

  /** Goes to the next value of the key. */
  @Override
  public boolean next() {
    if (!hasItem() || Items.isKey(block, next)) {
      return false;
    }
    readItem();
    return true;
  }

  @Override
  public byte[] array() {
    return block;
  }

  @Override
  public int offset() {
    return offset;
  }

  @Override
  public int length() {
    return length;
  }

  /** The first eight bytes of the key or value, filled up with zeros. */
  long prefix() {
    long bytes = (long) LONG.get(block, offset);
    return length >= Long.BYTES ? bytes : bytes & ~(-1L >>> (8 * length));
  }

  private void readItem() {
    length = Items.length(block, next);
    offset = next + Items.headSize(length);
    next = offset + length;
  }

  private boolean hasItem() {
    if (next < blockEnd) {
      return true;
    }
    if (!ended) {
      readBlock();
    }
    return !ended;
  }

  private void readBlock() {
    header.clear();
    read(header);
    int items = header.getInt(0);
    int bytes = header.getInt(4);
    if (bytes < 0 || bytes > items || bytes > end - position) {
      throw damaged("a block of %s bytes".formatted(bytes), null);
    }
    boolean deflated = bytes < items;
    if (deflated) {
      stored = space(stored, bytes);
    } else {
      block = space(block, bytes);
    }
    byte[] into = deflated ? stored : block;
    read(ByteBuffer.wrap(into, 0, bytes));
    sum.update(header.array(), 0, 8);
    sum.update(into, 0, bytes);
    if (header.getInt(8) != (int) sum.getValue()) {
      throw damaged("a wrong checksum", null);
    }
    if (deflated) {
      block = space(block, items);
      inflate(bytes, items);
    }
    onRead.accept(SegmentWriter.HEADER + bytes);
    next = 0;
    blockEnd = items;
    ended = items == 0;
  }

  /** With eight bytes to spare, which {@link #prefix} may read. */
  private byte[] space(byte[] array, int bytes) {
    if (bytes <= array.length - Long.BYTES) {
      return array;
    }
    int laterBlocks = (int) Math.min(SegmentWriter.BLOCK, end - position);
    return new byte[Math.max(bytes, laterBlocks) + Long.BYTES];
  }

  private void inflate(int bytes, int items) {
    Inflater inflater = new Inflater();
    try {
      inflater.setInput(stored, 0, bytes);
      if (inflater.inflate(block, 0, items) != items) {
        throw damaged("a block that is too short", null);
      }
    } catch (DataFormatException e) {
      throw damaged("a block that cannot be inflated", e);
    } finally {
      inflater.end();
    }
  }

  private void read(ByteBuffer into) {
    if (into.remaining() > end - position) {
      throw damaged("an early end", null);
    }
    try {
      while (into.hasRemaining()) {
        int count = file.read(into, position);
        if (count < 0) {
          throw damaged("an early end of its file", null);
        }
        position += count;
      }
    } catch (ClosedChannelException e) {
      throw FaultException.disk(e);
    } catch (IOException e) {
      // Map output may be read in place, so another attempt would meet the same bad sector.
      throw map == Run.OWN ? FaultException.disk(e) : damaged("a read fails with " + e, e);
    }
  }

  private FaultException damaged(String what, Throwable cause) {
    boolean own = map == Run.OWN;
    String whose = own ? "what this task itself has written" : "the output of map task " + map;
    String text = "%s is damaged: %s before byte %s".formatted(whose, what, position);
    Fault.Kind kind = own ? Fault.Kind.DISK : Fault.Kind.DAMAGED_SEGMENT;
    return new FaultException(new Fault(kind, text, "", -1, map), cause);
  }
}
