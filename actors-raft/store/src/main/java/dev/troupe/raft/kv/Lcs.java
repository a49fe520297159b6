package dev.troupe.raft.kv;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/** LCS: the longest common subsequence of two values, by dynamic programming. */
@InternalApi
public final class Lcs {

  public static final int LENGTH = 1;
  public static final int RANGES = 1 << 1;
  public static final int RANGE_LENGTHS = 1 << 2;

  /** Bounds time and memory, as other commands wait meanwhile. */
  static final int MOST_CELLS = 1 << 22;

  private final byte[] a;
  private final byte[] b;
  private final char[] lengths;

  private Lcs(byte[] a, byte[] b) {
    this.a = a;
    this.b = b;
    this.lengths = new char[a.length * b.length];
    for (int i = 0; i < a.length; i++) {
      for (int j = 0; j < b.length; j++) {
        int best = a[i] == b[j] ? upTo(i - 1, j - 1) + 1 : Math.max(upTo(i - 1, j), upTo(i, j - 1));
        lengths[i * b.length + j] = (char) best;
      }
    }
  }

  /** The command's number is the length of the shortest range to report. */
  static byte[] answer(byte[] a, byte[] b, KvReader ask) {
    return (long) a.length * b.length > MOST_CELLS
        ? Resp.error("ERR the product of the two lengths is over the limit of LCS, " + MOST_CELLS)
        : new Lcs(a, b).reply(ask);
  }

  private int upTo(int i, int j) {
    return i < 0 || j < 0 ? 0 : lengths[i * b.length + j];
  }

  private byte[] reply(KvReader ask) {
    int i = a.length - 1;
    int j = b.length - 1;
    byte[] common = new byte[upTo(i, j)];
    List<byte[]> ranges = new ArrayList<>();
    while (i >= 0 && j >= 0) {
      int run = 0;
      for (; i >= 0 && j >= 0 && a[i] == b[j]; i--, j--, run++) {
        common[upTo(i, j) - 1] = a[i];
      }
      if (run >= Math.max(1, ask.number())) {
        List<byte[]> match = List.of(range(i + 1, run), range(j + 1, run), Resp.integer(run));
        ranges.add(Resp.array(ask.has(RANGE_LENGTHS) ? match : match.subList(0, 2)));
      }
      if (upTo(i - 1, j) > upTo(i, j - 1)) {
        i--;
      } else {
        j--;
      }
    }
    byte[] length = Resp.integer(common.length);
    if (ask.has(RANGES)) {
      return Resp.map(List.of(Resp.bulk("matches"), Resp.array(ranges), Resp.bulk("len"), length));
    }
    return ask.has(LENGTH) ? length : Resp.bulk(common);
  }

  private static byte[] range(int from, int length) {
    return Resp.array(List.of(Resp.integer(from), Resp.integer(from + length - 1)));
  }
}
