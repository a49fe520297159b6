package dev.troupe.gfs;

import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.net.LentBytes;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A piece of a {@link FileScan}. It takes its verified bytes where they are, from a file or from
 * the lane, and the read is then answered with no bytes.
 */
final class ScanPiece {
  /** A scan keeps a file's thread for so many bytes, as many as other readers have under way. */
  private static final int FROM_FILE = 8 * GfsLimits.PIECE;

  final ReadRules.Piece range;

  /** Whether the reader has seen all bytes before this piece. */
  final boolean isNext;

  private final FileScan scan;
  private volatile LentBytes kept;

  ScanPiece(FileScan scan, ReadRules.Piece range, boolean isNext) {
    this.scan = scan;
    this.range = range;
    this.isNext = isNext;
  }

  /** Shows the next piece, and some after it, while their blocks are in the processor's cache. */
  void showFrom(LocalReplica replica) throws IOException {
    // The replica may have grown since its checksums came.
    long known = Math.min(replica.length(), scan.endIn(range.chunk())) - range.offset();
    long count = Math.max(range.most(), Math.min(FROM_FILE, known));
    replica.show(range.offset(), count, (bytes, at) -> scan.show(range.chunk(), at, bytes));
  }

  /** Holds the bytes until it is their turn. */
  void keep(LentBytes bytes) {
    kept = bytes;
  }

  /** Whether the next piece may come from a file. A short one within a chunk never does itself. */
  boolean suggestsFile(GfsMessage.Bytes answer) {
    boolean fromFile = kept == null && answer.bytes().length == 0;
    return fromFile || (range.offset() > 0 && range.most() < LocalReads.LEAST);
  }

  /** Shows what the read has brought; false if the scan has failed. */
  boolean show(GfsMessage.Bytes answer) {
    try (LentBytes lent = kept) {
      ByteBuffer bytes = lent == null ? ByteBuffer.wrap(answer.bytes()) : lent.buffer();
      return scan.show(range.chunk(), range.offset(), bytes);
    } finally {
      PieceArrays.giveBack(answer.bytes());
    }
  }
}
