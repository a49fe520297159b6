package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsLimits;
import java.lang.ref.SoftReference;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingDeque;

/**
 * A pool of byte arrays for reads. A new one has to be zeroed and is in no cache of the processor,
 * which costs as much as its checksums.
 */
final class PieceArrays {
  /** What four readers have under way by default. The collector may take them back. */
  private static final int MAX = 32;

  private static final Deque<SoftReference<byte[]>> IDLE = new LinkedBlockingDeque<>(MAX);

  private PieceArrays() {}

  /** It may hold bytes of another file, so fill all of it. */
  static byte[] take(int length) {
    SoftReference<byte[]> idle = length == GfsLimits.PIECE ? IDLE.pollFirst() : null;
    byte[] array = idle == null ? null : idle.get();
    return array == null ? new byte[length] : array;
  }

  /** Nobody may use the array afterwards. */
  static void giveBack(byte[] array) {
    if (array.length == GfsLimits.PIECE) {
      IDLE.offerFirst(new SoftReference<>(array));
    }
  }
}
