package dev.troupe.mapreduce.task.sort;

import dev.troupe.mapreduce.task.type.ByteSink;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;

/**
 * Writes a segment: sorted keys, each followed by its values, as {@link Items} in blocks.
 *
 * <pre>
 * block:  length of its items 4 | length as stored 4 | CRC-32C 4 | items, deflated if that is shorter
 * </pre>
 *
 * <p>The checksum covers the lengths and bytes of all blocks of the segment up to this one. A block
 * of no bytes ends the segment; one without any pair has no blocks at all.
 */
final class SegmentWriter {

  static final int HEADER = 12;

  /** What a block is to have; an item is never in two of them, so single ones can be larger. */
  static final int BLOCK = 64 << 10;

  private final OutputStream out;
  private final Deflater deflater;
  private final ByteSink block = new ByteSink(Integer.MAX_VALUE - 8);
  private final CRC32C sum = new CRC32C();
  private byte[] deflated = {};
  private long written;

  /** Without a deflater, which is null then, blocks are stored as they are. */
  SegmentWriter(OutputStream out, Deflater deflater) {
    this.out = out;
    this.deflater = deflater;
  }

  /** Begins the next key. */
  void key(byte[] bytes, int offset, int length) throws IOException {
    item(bytes, offset, length, Items.KEY);
  }

  /** A value of the key. */
  void value(byte[] bytes, int offset, int length) throws IOException {
    item(bytes, offset, length, Items.VALUE);
  }

  /** Keys and values that are items already. A reader holds a block, so large ones get one each. */
  void items(byte[] items, int from, int to) throws IOException {
    int at = from;
    while (at < to) {
      int end = to - at <= BLOCK ? to : at + Items.size(Items.length(items, at));
      copy(items, at, end);
      at = end;
    }
  }

  private void copy(byte[] items, int from, int to) throws IOException {
    int at = reserve(to - from);
    System.arraycopy(items, from, block.array(), at, to - from);
  }

  private void item(byte[] bytes, int offset, int length, int kind) throws IOException {
    int at = reserve(Items.size(length));
    Items.put(block.array(), at, kind, bytes, offset, length);
  }

  private int reserve(int size) throws IOException {
    if (size > BLOCK - block.length() && block.length() > 0) {
      endBlock();
    }
    return block.reserve(size);
  }

  private void endBlock() throws IOException {
    int length = block.length();
    int stored = deflate(length);
    byte[] bytes = stored < length ? deflated : block.array();
    writeBlock(length, bytes, stored);
    block.clear();
  }

  /** How many bytes to store: fewer than there are if deflating helps. */
  private int deflate(int length) {
    if (deflater == null) {
      return length;
    }
    if (deflated.length < length) {
      deflated = new byte[length];
    }
    deflater.reset();
    deflater.setInput(block.array(), 0, length);
    deflater.finish();
    int stored = deflater.deflate(deflated);
    return deflater.finished() ? stored : length;
  }

  private void writeBlock(int length, byte[] bytes, int stored) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER).putInt(length).putInt(stored);
    sum.update(header.array(), 0, 8);
    sum.update(bytes, 0, stored);
    header.putInt((int) sum.getValue());
    out.write(header.array());
    out.write(bytes, 0, stored);
    written += HEADER + stored;
  }

  /**
   * Ends the segment.
   *
   * @return its length
   */
  long finish() throws IOException {
    if (block.length() > 0) {
      endBlock();
    }
    if (written > 0) {
      writeBlock(0, block.array(), 0);
    }
    return written;
  }
}
