package dev.troupe.mapreduce.pipeline.join;

import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.nio.ByteBuffer;
import java.util.Iterator;

/**
 * Reads the entries of blocks, one after the other.
 *
 * <pre>
 * block:   its table, 0 for the left one | entries
 * entry:   length | key, without bytes if a part is missing | length | row
 * length:  one byte below 255, or 255 and four bytes
 * </pre>
 */
final class Entries {
  static final int LEFT = 0;
  static final int RIGHT = 1;
  static final int FIRST = 1;
  private static final int LONG_LENGTH = 255;

  private final Iterator<byte[]> blocks;
  private final ByteSource source = new ByteSource();
  private int end;

  byte[] block = {};

  /** Where the current entry begins in its block. */
  int start;

  int key;
  int keyLength;
  private int row;

  Entries(Iterator<byte[]> blocks) {
    this.blocks = blocks;
  }

  /** Appends an entry; the key has no bytes if a part of it is missing. */
  static void append(ByteSink key, Object row, Codec<Object> codec, ByteSink block) {
    int at = block.reserve(1);
    block.put(key.array(), 0, key.length());
    setLength(at, block);
    at = block.reserve(1);
    codec.write(row, block);
    setLength(at, block);
  }

  private static void setLength(int at, ByteSink block) {
    int length = block.length() - at - 1;
    block.array()[at] = (byte) Math.min(length, LONG_LENGTH);
    if (length >= LONG_LENGTH) {
      block.reserve(Integer.BYTES);
      System.arraycopy(block.array(), at + 1, block.array(), at + 1 + Integer.BYTES, length);
      ByteBuffer.wrap(block.array()).putInt(at + 1, length);
    }
  }

  boolean hasNext() {
    return end < block.length || blocks.hasNext();
  }

  /** Goes to the next entry; false after the last one. */
  boolean next() {
    if (end < block.length) {
      moveTo(block, end);
    } else if (blocks.hasNext()) {
      moveTo(blocks.next(), FIRST);
    } else {
      return false;
    }
    return true;
  }

  void moveTo(byte[] inBlock, int at) {
    block = inBlock;
    start = at;
    key = content(at);
    keyLength = length(at);
    row = content(key + keyLength);
    end = row + length(key + keyLength);
  }

  private int content(int at) {
    return at + ((block[at] & 0xff) == LONG_LENGTH ? 1 + Integer.BYTES : 1);
  }

  private int length(int at) {
    int first = block[at] & 0xff;
    return first == LONG_LENGTH ? ByteBuffer.wrap(block).getInt(at + 1) : first;
  }

  /** The bytes of the whole entry. */
  int size() {
    return end - start;
  }

  Object row(Codec<Object> codec) {
    source.set(block, row, end - row);
    return codec.read(source);
  }
}
