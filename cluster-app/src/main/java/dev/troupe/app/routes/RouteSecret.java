package dev.troupe.app.routes;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * What a command shows to a service's route in place of a certificate or password, since the HTTP
 * port has no TLS. It is a file in the node's folder that only the node's user may read. Each start
 * draws a new one, so it is of no use to an account that listens at the port of a stopped node.
 *
 * @param data the node's folder
 */
public record RouteSecret(Path data, String role) {
  /** The header of a request that has it. */
  public static final String HEADER = "Troupe-Secret";

  public Path file() {
    return data.resolve(role + ".secret");
  }

  /** Writes a new one. */
  public String renew() throws IOException {
    byte[] drawn = new byte[32];
    new SecureRandom().nextBytes(drawn);
    String secret = HexFormat.of().formatHex(drawn);
    delete();
    Files.createFile(file(), Disk.mode("rw-------"));
    Files.writeString(file(), secret);
    return secret;
  }

  /** For a node that demands none. */
  public void delete() throws IOException {
    Files.deleteIfExists(file());
  }

  /** For a command; empty if the node has none. */
  public Optional<String> read() {
    try {
      return Optional.of(Files.readString(file()));
    } catch (NoSuchFileException none) {
      return Optional.empty();
    } catch (IOException e) {
      if (!Files.isExecutable(data)) {
        return Optional.empty(); // the folder is private: the node says whether it demands a secret
      }
      throw CommandFailure.failed(role + ": run this as the node's user: " + e, e);
    }
  }
}
