package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.SplitCut;

/** Takes so many bytes from the beginning of a file. */
public final class FirstBytes implements SplitCut {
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

  @Override
  public boolean isComplete() {
    return left == 0;
  }
}
