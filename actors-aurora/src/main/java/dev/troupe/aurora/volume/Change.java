package dev.troupe.aurora.volume;

import static dev.troupe.aurora.volume.Volume.PAGE_BYTES;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.pekko.annotation.InternalApi;

/**
 * The difference between two images of a page (§3.2).
 *
 * @param whole whether it begins with zeros instead of the page's earlier contents
 * @param runs each an offset and a length of two bytes, and then the new bytes
 */
@InternalApi
@SuppressWarnings("ArrayRecordComponent") // Six copies of the log share these bytes.
public record Change(long page, boolean whole, byte[] runs) {
  @SuppressWarnings("MutablePublicArray") // Nobody changes it.
  public static final byte[] ZEROS = new byte[PAGE_BYTES];

  private static final int RUN_HEADER = 2 * Short.BYTES;

  /** What a record takes on the heap beside its runs. */
  private static final int OVERHEAD = 96;

  /** What turns {@code before} into {@code after}. Keeps neither array. */
  public static Change between(long page, byte[] before, byte[] after) {
    return new Change(page, false, runs(page, before, after));
  }

  /** Sets a page, whatever it held. Keeps no reference to the array. */
  public static Change replace(long page, byte[] after) {
    return new Change(page, true, runs(page, ZEROS, after));
  }

  /** Fills a page with zeros, which frees its space. */
  public static Change erase(long page) {
    return replace(page, ZEROS);
  }

  /** Whether it leaves the page as it was. */
  public boolean isEmpty() {
    return !whole && runs.length == 0;
  }

  /** What it counts towards the limits on redo. */
  public int bytes() {
    return OVERHEAD + runs.length;
  }

  /** Changes the image in place. */
  public void applyTo(byte[] image) {
    if (whole) {
      Arrays.fill(image, (byte) 0);
    }
    ByteBuffer in = ByteBuffer.wrap(runs);
    while (in.hasRemaining()) {
      int offset = in.getShort();
      in.get(image, offset, in.getShort());
    }
  }

  private static byte[] runs(long page, byte[] before, byte[] after) {
    if (page < 0 || before.length != PAGE_BYTES || after.length != PAGE_BYTES) {
      throw new IllegalArgumentException(
          "a page has a number from 0 and " + PAGE_BYTES + " bytes: page " + page);
    }
    // A gap between two runs is longer than a header, so the runs never need more than this.
    ByteBuffer out = ByteBuffer.allocate(RUN_HEADER + PAGE_BYTES);
    int end = 0;
    int same;
    while ((same = Arrays.mismatch(before, end, PAGE_BYTES, after, end, PAGE_BYTES)) >= 0) {
      int start = end + same;
      end = start + 1;
      for (int at = end; at < PAGE_BYTES && at <= end + RUN_HEADER; at++) {
        if (before[at] != after[at]) {
          end = at + 1;
        }
      }
      out.putShort((short) start).putShort((short) (end - start)).put(after, start, end - start);
    }
    return Arrays.copyOf(out.array(), out.position());
  }
}
