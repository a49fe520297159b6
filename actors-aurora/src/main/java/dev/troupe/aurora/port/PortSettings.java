package dev.troupe.aurora.port;

import com.typesafe.config.Config;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.port.PortAccess;
import java.time.Duration;
import java.util.Optional;

/** The section {@code troupe.aurora.clients}; {@code aurora-ports.conf} explains each key. */
public record PortSettings(
    PortAccess access,
    Optional<String> password,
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
    PortAccess access = PortAccess.of(whole, SECTION);
    // ASCII alone passes both SCRAM's normalization and an HTTP header unchanged.
    Optional<String> password =
        config.secret(
            "password-file", "[!-~]{8,1024}", "8 to 1024 ASCII letters, digits and signs");
    access.demandBeyondLoopback(
        access.tls().isPresent() && (password.isPresent() || access.loginRequired()),
        "certificate, key and password-file");
    long request = config.bytes("max-request-bytes", 64 << 10, 256 << 20);
    return new PortSettings(
        access,
        password,
        (int) request,
        config.bytes("max-buffer-bytes", 4 * request, Long.MAX_VALUE),
        config.timer("client-timeout"));
  }

  /** Without the password. */
  @Override
  public String toString() {
    return SECTION + " at " + access.host();
  }
}
