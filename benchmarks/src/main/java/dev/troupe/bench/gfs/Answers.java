package dev.troupe.bench.gfs;

import java.nio.ByteBuffer;

/** A fast wrong answer is no result. */
final class Answers {

  private Answers() {}

  /** Checks the length of a small file. */
  static void length(long length) {
    if (length != SmallFiles.LENGTH) {
      throw new IllegalStateException("a file of " + length + " bytes, not " + SmallFiles.LENGTH);
    }
  }

  /** Checks how many files are in the folder of one of them. */
  static void together(int count, SmallFiles files, int number) {
    if (count != files.together(number)) {
      throw new IllegalStateException(
          "%s has %s files, not %s".formatted(files.folder(number), count, files.together(number)));
    }
  }

  /** Checks the bytes of a small file. */
  static void content(byte[] read, int number) {
    if (!ByteBuffer.wrap(read).equals(SmallFiles.content(number).buffer())) {
      throw new IllegalStateException("small file " + number + " is not what was written");
    }
  }

  /** Checks what was read. */
  static void checksum(long read, long written) {
    if (read != written) {
      throw new IllegalStateException("what was read is not what was written");
    }
  }
}
