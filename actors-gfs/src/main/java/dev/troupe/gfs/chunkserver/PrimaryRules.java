package dev.troupe.gfs.chunkserver;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.gfs.disk.Piece;
import java.util.ArrayList;
import java.util.List;

/** Decides whether a primary applies a write, pads its chunk or refuses (§3.1, §3.3). */
final class PrimaryRules {

  /** See {@link #judge}. */
  enum Verdict {
    /** It goes to the end of the chunk. */
    APPEND,
    /** The record does not fit: the chunk is filled up to its end first. */
    PAD,
    /** The chunk is full on all replicas. */
    FULL,
    /** What stands there tells whether the client repeats itself. */
    COMPARE,
    /** What comes before it, or stands in its place, is not on all replicas yet. */
    LATER,
    /** The chunk does not end where the client thinks: it asks the master for the lease again. */
    ELSEWHERE,
    /** It cannot be done, ever. */
    BAD
  }

  private PrimaryRules() {}

  /**
   * Judges a write that is not known to be a repeated one.
   *
   * @param offset that the client asks for, or {@link GfsLimits#APPEND}
   * @param count of its bytes
   * @param tail where the next mutation begins
   * @param settled up to where all replicas have what was ordered
   */
  static Verdict judge(long offset, int count, long tail, long settled, long chunkSize) {
    if (offset == GfsLimits.APPEND) {
      // At most a quarter, so that little is lost where a record does not fit (§3.3).
      if (count > chunkSize / 4) {
        return Verdict.BAD;
      }
      if (tail == chunkSize) {
        return settled == tail ? Verdict.FULL : Verdict.LATER;
      }
      return tail + count <= chunkSize ? Verdict.APPEND : Verdict.PAD;
    }
    if (offset < 0 || offset + count > chunkSize) {
      return Verdict.BAD;
    }
    if (offset == tail) {
      return Verdict.APPEND;
    }
    if (offset + count <= settled) {
      return Verdict.COMPARE;
    }
    return settled < tail ? Verdict.LATER : Verdict.ELSEWHERE;
  }

  /** So many zeros, in pieces. */
  static List<Piece> zeros(long count) {
    List<Piece> pieces = new ArrayList<>();
    for (long left = count; left > 0; left -= GfsLimits.PIECE) {
      pieces.add(Piece.zeros((int) Math.min(left, GfsLimits.PIECE)));
    }
    return pieces;
  }
}
