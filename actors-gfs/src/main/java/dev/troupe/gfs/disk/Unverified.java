package dev.troupe.gfs.disk;

import dev.troupe.gfs.GfsLimits;
import dev.troupe.net.FileBytes;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.apache.pekko.annotation.InternalApi;

/**
 * Bytes of a replica that their reader verifies.
 *
 * @param bytes null if they are still in their file
 * @param inFile null if they have been read
 * @param sums one for each block of the replica that the bytes touch, of their part in it
 * @param length of the replica at that moment
 */
@InternalApi
public record Unverified(byte[] bytes, FileBytes inFile, int[] sums, long length) {

  /** How many bytes there are. */
  public int count() {
    return inFile == null ? bytes.length : inFile.count();
  }

  /** Whether bytes that stand at this offset of a replica fit such sums, and none is missing. */
  public static boolean fit(long offset, ByteBuffer bytes, int[] sums) {
    int from = 0;
    for (int sum : sums) {
      int space = GfsLimits.BLOCK - (int) ((offset + from) % GfsLimits.BLOCK);
      int count = Math.min(space, bytes.limit() - from);
      CRC32C found = new CRC32C();
      found.update(bytes.slice(from, count));
      if (count == 0 || (int) found.getValue() != sum) {
        return false;
      }
      from += count;
    }
    return from == bytes.limit();
  }
}
