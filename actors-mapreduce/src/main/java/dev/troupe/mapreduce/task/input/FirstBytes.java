package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.SplitCut;

/** Takes so many bytes from the beginning of a file. */
public final class FirstBytes implements SplitCut {
  private static final long MAX_REST = 8 << 20;

  private long left;

  public FirstBytes(long count) {
    left = count;
  }

  @Override
  public long from() {
    return 0;
  }

  @Override
  public int take(byte[] bytes, int offset, int length) {
    int count = (int) Math.min(length, left);
    left -= count;
    return count;
  }

  /** The copy of a long rest would have to report its progress. */
  @Override
  public boolean skipTo(long offset) {
    if (offset >= left || left - offset > MAX_REST) {
      return false;
    }
    left -= offset;
    return true;
  }

  @Override
  public boolean isComplete() {
    return left == 0;
  }
}
