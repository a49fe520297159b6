package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.task.table.RandomInput;

/** The last bytes of a file, or all of them, in memory. */
final class FileEnd implements RandomInput {
  private final byte[] bytes;
  private final long start;

  FileEnd(byte[] bytes, long fileLength) {
    this.bytes = bytes;
    start = fileLength - bytes.length;
  }

  @Override
  public long length() {
    return start + bytes.length;
  }

  @Override
  public long availableTo(long offset) {
    return offset < start ? offset : length();
  }

  @Override
  public void read(long offset, byte[] into, int at, int count) {
    System.arraycopy(bytes, (int) (offset - start), into, at, count);
  }
}
