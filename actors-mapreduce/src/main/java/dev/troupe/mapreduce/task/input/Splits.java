package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.Split;
import java.util.AbstractList;
import java.util.Objects;

/**
 * The splits of a file, all of one size; a rest that is not worth a task goes with the last one.
 */
final class Splits extends AbstractList<Split> {

  private final String path;
  private final long length;
  private final long bytes;
  private final int count;

  Splits(String path, long length, long bytes) {
    this(path, length, bytes, bytes / 10);
  }

  /**
   * @param smallRest a rest of at most so many bytes goes with the last split
   */
  Splits(String path, long length, long bytes, long smallRest) {
    this.path = path;
    this.length = length;
    this.bytes = bytes;
    long whole = length / bytes;
    long rest = length % bytes;
    boolean ownRest = rest > smallRest || (whole == 0 && rest > 0);
    count = (int) Math.min(Integer.MAX_VALUE, ownRest ? whole + 1 : whole);
  }

  @Override
  public Split get(int index) {
    Objects.checkIndex(index, count);
    long start = index * bytes;
    return new Split(path, start, index == count - 1 ? length : start + bytes, length);
  }

  @Override
  public int size() {
    return count;
  }
}
