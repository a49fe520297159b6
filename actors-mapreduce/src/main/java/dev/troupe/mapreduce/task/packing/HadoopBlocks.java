package dev.troupe.mapreduce.task.packing;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Recognizes what Hadoop's BlockCompressorStream writes. It has no mark: a block is its unpacked
 * length, then one or more packed pieces, each behind its own length. Lengths have four bytes, the
 * highest first. So the first piece itself must make sense.
 */
final class HadoopBlocks {

  /** Hadoop's pieces have 256 KiB unless it is told otherwise. */
  static final int LARGEST_PIECE = 32 << 20;

  /** Hadoop's buffer of 256 KiB, less the space that it leaves for Snappy's growth. */
  private static final int FULL_SNAPPY_PIECE = 218_422;

  private static final int PIECE_AT = 2 * Integer.BYTES;
  private static final int LONG_LENGTH = 15;
  private static final int MIN_MATCH = 4;

  private final ByteBuffer piece;

  private HadoopBlocks(byte[] head, int length) {
    piece = ByteBuffer.wrap(head, PIECE_AT, Math.min(length, head.length - PIECE_AT));
  }

  /** A file without content is one block of no bytes. */
  static boolean isLz4(byte[] head) {
    if (Arrays.equals(head, new byte[Integer.BYTES])) {
      return true;
    }
    if (!hasLengths(head)) {
      return false;
    }
    ByteBuffer lengths = ByteBuffer.wrap(head);
    int packed = lengths.getInt(Integer.BYTES);
    return new HadoopBlocks(head, packed).hasLz4Sequences(lengths.getInt(0), packed);
  }

  /** A piece of Snappy begins with its unpacked length as a varint, and then with literals. */
  static boolean isSnappy(byte[] head) {
    if (!hasLengths(head)) {
      return false;
    }
    long length = 0;
    for (int i = 0; i < Integer.BYTES && PIECE_AT + i + 1 < head.length; i++) {
      length |= (head[PIECE_AT + i] & 0x7fL) << (7 * i);
      if (head[PIECE_AT + i] >= 0) {
        boolean fits = length == Math.min(FULL_SNAPPY_PIECE, ByteBuffer.wrap(head).getInt(0));
        return fits && (head[PIECE_AT + i + 1] & 3) == 0;
      }
    }
    return false;
  }

  private static boolean hasLengths(byte[] head) {
    if (head.length <= PIECE_AT) {
      return false;
    }
    int block = ByteBuffer.wrap(head).getInt(0);
    int packed = ByteBuffer.wrap(head).getInt(Integer.BYTES);
    return block > 0
        && packed > 1
        && packed <= LARGEST_PIECE
        && packed <= block + block / 6L + 32
        && (head.length >= PackedFormat.HEAD || PIECE_AT + packed <= head.length);
  }

  /**
   * The LZ4 block format: a token, literals, and a match that lies within what came before. The
   * last sequence has no match.
   */
  private boolean hasLz4Sequences(int block, int packed) {
    long unpacked = 0;
    while (piece.hasRemaining() && unpacked <= block) {
      int token = Byte.toUnsignedInt(piece.get());
      int literals = length(token >>> 4);
      unpacked += literals;
      if (literals + Short.BYTES > piece.remaining()) {
        boolean isCutOff = piece.limit() < PIECE_AT + packed;
        return unpacked <= block && (isCutOff || literals == piece.remaining());
      }
      piece.position(piece.position() + literals);
      int distance = Short.toUnsignedInt(Short.reverseBytes(piece.getShort()));
      if (distance == 0 || distance > unpacked) {
        return false;
      }
      unpacked += length(token & LONG_LENGTH) + MIN_MATCH;
    }
    return unpacked <= block && piece.limit() < PIECE_AT + packed;
  }

  private int length(int inToken) {
    int length = inToken;
    for (boolean more = inToken == LONG_LENGTH; more && piece.hasRemaining(); ) {
      int next = Byte.toUnsignedInt(piece.get());
      length += next;
      more = next == 0xff;
    }
    return length;
  }
}
