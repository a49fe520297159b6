package dev.troupe.app.ops;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a backup shows in place of a client certificate, since the HTTP port has no TLS. It is a
 * file in the node's folder that only the node's user may read. Each start draws a new one, so it
 * is of no use to an account that listens at the port of a stopped node.
 */
@InternalApi
public final class ItemsSecret {
  /** The header of a request to {@code /items} that has it. */
  public static final String HEADER = "Troupe-Secret";

  private static final String FILE = "craq.secret";

  private ItemsSecret() {}

  /** Writes a new one into a node's folder. */
  public static String renew(Path data) throws IOException {
    byte[] drawn = new byte[32];
    new SecureRandom().nextBytes(drawn);
    String secret = HexFormat.of().formatHex(drawn);
    delete(data);
    var ownerOnly = PosixFilePermissions.fromString("rw-------");
    Path file =
        Files.createFile(data.resolve(FILE), PosixFilePermissions.asFileAttribute(ownerOnly));
    Files.writeString(file, secret);
    return secret;
  }

  /** For a node that demands none. */
  public static void delete(Path data) throws IOException {
    Files.deleteIfExists(data.resolve(FILE));
  }

  /** Empty if the node has none. */
  public static Optional<String> read(Path data) throws IOException {
    try {
      return Optional.of(Files.readString(data.resolve(FILE)));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    }
  }
}
