package dev.troupe.mapreduce.task.packing;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;

/**
 * Reads the two forms of lz4 that are only blocks behind their lengths, for which no library has a
 * stream: the legacy frame, and {@linkplain HadoopBlocks Hadoop's}.
 */
final class Lz4Blocks extends ArrayInput {

  private static final int LEGACY_BLOCK = 8 << 20;

  /** LZ4_COMPRESSBOUND of that. A larger "length" is the mark of the next frame. */
  private static final int LEGACY_PACKED = LEGACY_BLOCK + LEGACY_BLOCK / 255 + 16;

  /** One packed byte stands for at most so many. */
  private static final int MAX_GROWTH = 255;

  private final DataInputStream in;
  private final boolean legacy;
  private byte[] block = {};
  private int at;
  private int end;

  /** Unpacked bytes that Hadoop's current block still has to bring. */
  private int due;

  private Lz4Blocks(InputStream in, boolean legacy) {
    this.in = new DataInputStream(in);
    this.legacy = legacy;
  }

  /** Ends before the next frame. The stream must support marks. */
  static InputStream legacy(InputStream in) throws IOException {
    in.skipNBytes(Integer.BYTES);
    return new Lz4Blocks(in, true);
  }

  /** Reads to the end of the stream, which must support marks. */
  static InputStream hadoop(InputStream in) {
    return new Lz4Blocks(in, false);
  }

  @Override
  protected int fill(byte[] bytes, int offset, int length) throws IOException {
    while (at == end) {
      if (!(legacy ? nextOfLegacy() : nextOfHadoop())) {
        return -1;
      }
    }
    int count = Math.min(length, end - at);
    System.arraycopy(block, at, bytes, offset, count);
    at += count;
    return count;
  }

  private boolean nextOfLegacy() throws IOException {
    if (isAtEnd()) {
      return false;
    }
    in.mark(Integer.BYTES);
    int packed = Integer.reverseBytes(in.readInt());
    if (packed <= 0 || packed > LEGACY_PACKED) {
      in.reset();
      return false;
    }
    unpack(packed, LEGACY_BLOCK);
    return true;
  }

  private boolean nextOfHadoop() throws IOException {
    while (due == 0) {
      if (isAtEnd()) {
        return false;
      }
      due = in.readInt();
    }
    int packed = in.readInt();
    if (due < 0 || packed <= 0 || packed > HadoopBlocks.LARGEST_PIECE) {
      throw new IOException("a block has an impossible length");
    }
    unpack(packed, Math.min(due, HadoopBlocks.LARGEST_PIECE));
    due -= end;
    return true;
  }

  private boolean isAtEnd() throws IOException {
    in.mark(1);
    boolean atEnd = in.read() < 0;
    in.reset();
    return atEnd;
  }

  private void unpack(int length, int max) throws IOException {
    byte[] packed = new byte[length];
    in.readFully(packed);
    int space = (int) Math.min(max, (long) length * MAX_GROWTH);
    if (block.length < space) {
      block = new byte[space];
    }
    try {
      end =
          LZ4Factory.safeInstance()
              .safeDecompressor()
              .decompress(packed, 0, length, block, 0, space);
    } catch (LZ4Exception e) {
      throw new IOException(e.getMessage(), e);
    }
    at = 0;
  }
}
