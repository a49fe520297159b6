package dev.troupe.aurora.port;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.tls.PemFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** The section {@code troupe.aurora.clients}; {@code aurora-ports.conf} explains each key. */
@InternalApi
public record PortSettings(
    InetAddress host,
    Optional<PemFiles> tls,
    Optional<String> password,
    int maxConnections,
    int maxRequestBytes,
    long maxBufferBytes,
    Duration clientTimeout) {

  public static final String SECTION = "troupe.aurora.clients";

  /**
   * Reads the section from a whole configuration.
   *
   * @throws com.typesafe.config.ConfigException if a setting is wrong; names its key
   */
  public static PortSettings of(Config whole) {
    CheckedConfig config = new CheckedConfig(whole, SECTION);
    InetAddress host;
    try {
      host = InetAddress.getByName(config.text("host"));
    } catch (UnknownHostException e) {
      throw config.bad("host", "is unknown: " + e.getMessage());
    }
    Optional<PemFiles> tls =
        config.text("certificate").isEmpty() && config.text("key").isEmpty()
            ? Optional.empty()
            : Optional.of(
                new PemFiles(file(config, "certificate"), file(config, "key"), Optional.empty()));
    Optional<String> password =
        config.text("password-file").isEmpty() ? Optional.empty() : Optional.of(password(config));
    if (!host.isLoopbackAddress() && (tls.isEmpty() || password.isEmpty())) {
      throw config.bad(
          "host", "is beyond loopback, which demands certificate, key and password-file");
    }
    long request = config.bytes("max-request-bytes", 64 << 10, 256 << 20);
    return new PortSettings(
        host,
        tls,
        password,
        config.count("max-connections", 1, 100_000),
        (int) request,
        config.bytes("max-buffer-bytes", 4 * request, Long.MAX_VALUE),
        config.timer("client-timeout"));
  }

  private static Path file(CheckedConfig config, String key) {
    Path file = Path.of(config.text(key));
    if (Files.isDirectory(file) || !Files.isReadable(file)) {
      throw config.bad(key, "must be a readable file");
    }
    return file;
  }

  /** ASCII alone passes both SCRAM's normalization and an HTTP header unchanged. */
  private static String password(CheckedConfig config) {
    try (InputStream in = Files.newInputStream(file(config, "password-file"))) {
      String line = new String(in.readNBytes(4096), UTF_8).replace("\uFEFF", "").strip();
      if (!line.matches("[!-~]{8,1024}")) {
        throw config.bad(
            "password-file", "must hold one line of 8 to 1024 ASCII letters, digits and signs");
      }
      return line;
    } catch (IOException e) {
      throw config.bad("password-file", "cannot be read: " + e.getMessage());
    }
  }

  /** Without the password. */
  @Override
  public String toString() {
    return SECTION + " at " + host;
  }
}
