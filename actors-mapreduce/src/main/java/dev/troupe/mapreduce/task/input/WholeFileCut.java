package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.SplitCut;

/** Takes a whole file, or of one that is too long enough to see that. */
final class WholeFileCut implements SplitCut {

  private final long max;
  private long taken;

  WholeFileCut(Split split, int maxRecord) {
    max = Math.min(split.fileLength(), maxRecord + 1L);
  }

  @Override
  public long from() {
    return 0;
  }

  @Override
  public int take(byte[] bytes, int offset, int length) {
    int count = (int) Math.min(length, max - taken);
    taken += count;
    return count;
  }

  @Override
  public boolean isComplete() {
    return taken == max;
  }
}
