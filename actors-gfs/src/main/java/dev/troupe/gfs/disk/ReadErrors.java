package dev.troupe.gfs.disk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Tells a file that cannot be read, as with a bad sector, from errors that say nothing about the
 * file.
 *
 * <p>The JDK gives no error code, only the operating system's text in the machine's language. So
 * the text can only excuse a file. An error counts against the file if its folder can be read, and
 * the error then comes again.
 */
final class ReadErrors {
  private static final Pattern EXCUSES =
      Pattern.compile(
          "too many open files|cannot allocate memory|no space left|quota exceeded"
              + "|read-only file system");

  /** Looks at one file and changes nothing. */
  interface Read<T> {
    T run() throws IOException;
  }

  private ReadErrors() {}

  /**
   * Does the read.
   *
   * @throws DamagedException only if this file is at fault
   */
  static <T> T judged(ChunkFiles files, String name, Read<T> read) throws IOException {
    try {
      return read.run();
    } catch (IOException first) {
      if (isExcused(first)) {
        throw first;
      }
    }
    files.checkFolder();
    try {
      return read.run();
    } catch (IOException again) {
      if (again instanceof DamagedException || isExcused(again)) {
        throw again;
      }
      throw DamagedException.unreadable(name, again);
    }
  }

  static boolean isReadOnly(IOException failure) {
    return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("read-only");
  }

  /** Whether the failure is one of this thread, this process or a disk that takes no bytes. */
  static boolean isExcused(IOException failure) {
    // An interrupt closes the channel, for all threads that share it.
    return failure instanceof ClosedChannelException
        || failure instanceof InterruptedIOException
        || EXCUSES.matcher(String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT)).find();
  }
}
