package dev.troupe.app.kv;

import dev.troupe.app.CommandFailure;
import dev.troupe.net.port.SecretFile;
import java.io.IOException;
import java.nio.file.Path;

/** A password in a file, so that it stands on no command line. */
public final class Password {

  /** In characters. */
  public static final int MAX_LENGTH = 512;

  private Password() {}

  /** The first line of a file; wrong usage, with the key named, if there is none. */
  public static String read(String key, Path file) {
    try {
      String password = SecretFile.firstLine(key, file);
      if (password.length() > MAX_LENGTH || password.contains("\uFFFD")) {
        throw CommandFailure.usage(
            key
                + ": the first line of "
                + file
                + " must be text of 1 to "
                + MAX_LENGTH
                + " characters");
      }
      return password;
    } catch (IOException e) {
      throw CommandFailure.usage(e.getMessage());
    }
  }
}
