package dev.troupe.mapreduce.formats.parquet;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Decodes levels and dictionary indexes in batches: runs of one value, and runs of packed bits. */
final class RunDecoder implements Decoders.Numbers {
  /** A long that is read from any bit on holds four numbers of so many bits. */
  private static final int FOUR_IN_A_WORD = 14;

  private final ByteBuffer in;
  private final int width;
  private final long mask;
  private long leftInRun;
  private boolean packed;
  private int repeated;

  /** Of the next packed value. */
  private long bit;

  RunDecoder(ByteBuffer bytes, int width) {
    if (width < 0 || width > Integer.SIZE) {
      throw new IllegalArgumentException("numbers of " + width + " bits");
    }
    in = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
    this.width = width;
    mask = (1L << width) - 1;
  }

  /** Takes so many bytes from the page. */
  static RunDecoder take(ByteBuffer page, int length, int width) {
    RunDecoder runs = new RunDecoder(page.slice(page.position(), length), width);
    page.position(page.position() + length);
    return runs;
  }

  @Override
  public void read(int[] into, int count) {
    for (int from = 0; from < count; ) {
      if (leftInRun == 0) {
        beginRun();
      }
      int to = (int) Math.min(count, from + leftInRun);
      if (packed) {
        unpack(into, from, to);
      } else {
        Arrays.fill(into, from, to, repeated);
      }
      leftInRun -= to - from;
      from = to;
    }
  }

  @Override
  public boolean skips(int number, int count) {
    if (leftInRun == 0) {
      beginRun();
    }
    boolean repeats = !packed && repeated == number && leftInRun >= count;
    leftInRun -= repeats ? count : 0;
    return repeats;
  }

  private void beginRun() {
    int header = 0;
    for (int shift = 0, next = -1; next < 0; shift += 7) {
      next = in.get();
      header |= (next & 0x7f) << shift;
    }
    packed = (header & 1) == 1;
    leftInRun = (long) (header >>> 1) * (packed ? 8 : 1);
    bit = 8L * in.position();
    repeated = packed ? 0 : (int) (lastWord(in.position()) & mask);
    in.position(
        (int)
            Math.min(
                in.limit(), in.position() + (packed ? leftInRun / 8 * width : (width + 7) / 8)));
  }

  private void unpack(int[] into, int from, int to) {
    int lastWhole = in.limit() - Long.BYTES;
    long at = bit;
    int i = from;
    if (width <= FOUR_IN_A_WORD) {
      for (; i + 4 <= to && (at >>> 3) <= lastWhole; i += 4, at += 4L * width) {
        long word = in.getLong((int) (at >>> 3)) >>> (at & 7);
        into[i] = (int) (word & mask);
        into[i + 1] = (int) ((word >>> width) & mask);
        into[i + 2] = (int) ((word >>> (2 * width)) & mask);
        into[i + 3] = (int) ((word >>> (3 * width)) & mask);
      }
    }
    for (; i < to; i++, at += width) {
      int index = (int) (at >>> 3);
      into[i] =
          (int) (((index <= lastWhole ? in.getLong(index) : lastWord(index)) >>> (at & 7)) & mask);
    }
    bit = at;
    if (bit > 8L * in.limit()) {
      throw new IllegalArgumentException("a run ends too early");
    }
  }

  private long lastWord(int index) {
    long word = 0;
    for (int i = Math.min(in.limit(), index + Long.BYTES) - 1; i >= index; i--) {
      word = (word << 8) | (in.get(i) & 0xff);
    }
    return word;
  }
}
