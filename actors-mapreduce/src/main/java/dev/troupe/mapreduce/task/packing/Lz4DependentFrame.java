package dev.troupe.mapreduce.task.packing;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import net.jpountz.xxhash.StreamingXXHash32;
import net.jpountz.xxhash.XXHashFactory;
import org.apache.commons.compress.compressors.lz4.BlockLZ4CompressorInputStream;

/**
 * Reads one lz4 frame whose blocks refer to those before them. lz4-java refuses such a frame, and
 * the frame reader of Commons Compress moves all its history for every match, which makes it
 * several times as slow as its block reader.
 */
final class Lz4DependentFrame extends ArrayInput {

  private static final int FLAGS_AT = 4;
  private static final int VERSION_BITS = 0xc0;
  private static final int VERSION = 0x40;
  private static final int INDEPENDENT = 0x20;
  private static final int BLOCK_SUMS = 0x10;
  private static final int CONTENT_LENGTH = 0x08;
  private static final int CONTENT_SUM = 0x04;
  private static final int DICTIONARY = 0x01;
  private static final int HISTORY = 64 << 10;
  private static final XXHashFactory HASHES = XXHashFactory.safeInstance();

  private final DataInputStream in;
  private final int flags;
  private final int largestBlock;
  private final StreamingXXHash32 contentSum = HASHES.newStreamingHash32(0);

  /** The end of the blocks before, and then the current one. */
  private byte[] content = {};

  private int at;
  private boolean ended;

  /** Whether a frame with these first bytes is one for this reader. */
  static boolean begins(byte[] head) {
    return head.length > FLAGS_AT && (head[FLAGS_AT] & INDEPENDENT) == 0;
  }

  Lz4DependentFrame(InputStream frame) throws IOException {
    in = new DataInputStream(frame);
    in.skipNBytes(FLAGS_AT);
    flags = in.readUnsignedByte();
    if ((flags & (VERSION_BITS | DICTIONARY)) != VERSION) {
      throw new IOException("the frame has an unknown version, or needs a dictionary");
    }
    byte[] descriptor = new byte[has(CONTENT_LENGTH) ? 2 + Long.BYTES : 2];
    descriptor[0] = (byte) flags;
    in.readFully(descriptor, 1, descriptor.length - 1);
    check(in.readByte() == (byte) (sum(descriptor) >> 8), "the frame's header");
    largestBlock = 1 << (8 + 2 * ((descriptor[1] >> 4) & 7));
  }

  @Override
  protected int fill(byte[] bytes, int offset, int length) throws IOException {
    while (at == content.length && !ended) {
      nextBlock();
    }
    if (ended) {
      return -1;
    }
    int count = Math.min(length, content.length - at);
    System.arraycopy(content, at, bytes, offset, count);
    at += count;
    return count;
  }

  /** A block's length has the highest bit set if it is stored as it is; 0 ends the frame. */
  private void nextBlock() throws IOException {
    int header = readInt();
    if (header == 0) {
      check(!has(CONTENT_SUM) || readInt() == contentSum.getValue(), "the checksum");
      ended = true;
      return;
    }
    check((header & Integer.MAX_VALUE) <= largestBlock, "a block's length");
    byte[] packed = new byte[header & Integer.MAX_VALUE];
    in.readFully(packed);
    check(!has(BLOCK_SUMS) || readInt() == sum(packed), "a block's checksum");
    byte[] block = header < 0 ? packed : unpack(packed);
    contentSum.update(block, 0, block.length);
    at = Math.min(HISTORY, content.length);
    content = Arrays.copyOfRange(content, content.length - at, content.length + block.length);
    System.arraycopy(block, 0, content, at, block.length);
  }

  private byte[] unpack(byte[] packed) throws IOException {
    try (var block = new BlockLZ4CompressorInputStream(new ByteArrayInputStream(packed))) {
      block.prefill(content);
      byte[] bytes = block.readNBytes(largestBlock + 1);
      check(bytes.length <= largestBlock, "a block's length");
      return bytes;
    }
  }

  private boolean has(int flag) {
    return (flags & flag) != 0;
  }

  private int readInt() throws IOException {
    return Integer.reverseBytes(in.readInt());
  }

  private static int sum(byte[] bytes) {
    return HASHES.hash32().hash(bytes, 0, bytes.length, 0);
  }

  private static void check(boolean right, String what) throws IOException {
    if (!right) {
      throw new IOException(what + " is wrong");
    }
  }
}
