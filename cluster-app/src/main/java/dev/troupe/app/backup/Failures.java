package dev.troupe.app.backup;

import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;

/** Words for the failure of one service. */
public final class Failures {
  private Failures() {}

  public static String text(Exception failure) {
    Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
    boolean namesOnlyAFile = cause instanceof FileSystemException disk && disk.getReason() == null;
    return namesOnlyAFile || cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }
}
