package dev.troupe.mapreduce.task.packing;

import java.io.IOException;
import java.io.InputStream;

/** A stream that only needs to say how it fills an array. */
public abstract class ArrayInput extends InputStream {

  private final byte[] one = new byte[1];

  protected ArrayInput() {}

  /** Reads at least one byte and at most {@code length}, which is not 0; -1 at the end. */
  protected abstract int fill(byte[] bytes, int offset, int length) throws IOException;

  @Override
  public final int read(byte[] bytes, int offset, int length) throws IOException {
    return length == 0 ? 0 : fill(bytes, offset, length);
  }

  @Override
  public final int read() throws IOException {
    return fill(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }
}
