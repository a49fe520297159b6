package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsMessage;
import dev.troupe.gfs.disk.LocalReplica;
import dev.troupe.net.LentBytes;
import dev.troupe.net.NodeClock;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A piece of a {@link FileScan}. It takes its verified bytes where they are, from a file or from
 * the lane, and the read is then answered with no bytes.
 */
final class ScanPiece {
  /**
   * A scan then leaves a file's thread to others. A slow reader must not look like a hanging disk.
   */
  private static final long TURN_NANOS = 5_000_000;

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

  /** The size of the read, as far as the choice between file and socket goes. */
  long wanted() {
    return isNext ? scan.bytesPerChunk : range.most();
  }

  /** Shows bytes from this piece on, while their blocks are in the processor's cache. */
  void showFrom(LocalReplica replica, NodeClock clock) throws IOException {
    // The replica may have grown since its checksums came.
    long known = Math.min(replica.length(), scan.endIn(range.chunk())) - range.offset();
    long began = clock.monotonicNanos();
    replica.show(
        range.offset(),
        Math.max(range.most(), known),
        (bytes, at) ->
            scan.show(range.chunk(), at, bytes) && clock.monotonicNanos() - began < TURN_NANOS);
  }

  /** Holds the bytes until it is their turn. */
  void keep(LentBytes bytes) {
    kept = bytes;
    scan.hold(bytes);
  }

  boolean cameFromFile(GfsMessage.Bytes answer) {
    return kept == null && answer.bytes().length == 0;
  }

  /** Shows what the read has brought; false if the scan has failed. */
  boolean show(GfsMessage.Bytes answer) {
    LentBytes lent = kept;
    try {
      ByteBuffer bytes = lent == null ? ByteBuffer.wrap(answer.bytes()) : lent.buffer();
      return scan.show(range.chunk(), range.offset(), bytes);
    } finally {
      if (lent != null) {
        scan.release(lent);
      }
      PieceArrays.giveBack(answer.bytes());
    }
  }
}
