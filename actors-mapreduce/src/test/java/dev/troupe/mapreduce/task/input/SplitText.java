package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.task.SplitCut;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.Random;

/** The bytes of a split as a task gets them. */
public final class SplitText {

  private SplitText() {}

  /** What the cut takes of the file; both it and the reader get pieces of any small size. */
  public static InputStream of(byte[] file, SplitCut cut, Random random) {
    ByteArrayOutputStream local = new ByteArrayOutputStream();
    int at = (int) cut.from();
    while (!cut.isComplete() && at < file.length) {
      int length = Math.min(1 + random.nextInt(40), file.length - at);
      local.write(file, at, cut.take(file, at, length));
      at += length;
    }
    int max = random.nextBoolean() ? 3 : 5_000;
    return new ByteArrayInputStream(local.toByteArray()) {
      @Override
      public synchronized int read(byte[] into, int offset, int length) {
        return super.read(into, offset, Math.min(length, 1 + random.nextInt(max)));
      }
    };
  }
}
