package dev.troupe.gfs.webhdfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.net.CheckedConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * {@code troupe.webhdfs}, read once and checked; {@code reference.conf} says what each key means.
 *
 * @param client for the port's own client of GFS, whose small windows bound a transfer's memory
 */
@InternalApi
public record WebHdfsSettings(
    boolean enabled,
    InetAddress host,
    Optional<String> token,
    Optional<Path> clientCa,
    boolean checkPermissions,
    boolean redirectToOthers,
    int maxConnections,
    int maxTransfers,
    Duration transferWait,
    Duration requestWait,
    Duration stallTimeout,
    ClientSettings client) {

  /** Where these settings are. */
  public static final String SECTION = "troupe.webhdfs";

  private static final String WINDOWS = "troupe.gfs.client { read-ahead = 1, write-window = 2 }";

  /** One piece on its way from or to a chunkserver, and one that is filled or sent. */
  private static final long TRANSFER_BYTES = 2L * GfsLimits.PIECE;

  /**
   * Reads an application's configuration, and the token's file.
   *
   * @throws ConfigException that names the key, if a value is missing or out of its bounds
   */
  public static WebHdfsSettings of(Config application) {
    CheckedConfig config = new CheckedConfig(application, SECTION);
    WebHdfsSettings settings =
        new WebHdfsSettings(
            application.getBoolean(SECTION + ".enabled"),
            host(config),
            file(config, "token-file").map(file -> token(config, file)),
            file(config, "client-ca"),
            application.getBoolean(SECTION + ".check-permissions"),
            application.getBoolean(SECTION + ".redirect-to-others"),
            config.count("max-connections", 1, 100_000),
            config.text("max-transfers").equals("auto")
                ? (int) Math.max(8, Runtime.getRuntime().maxMemory() / 16 / TRANSFER_BYTES)
                : config.count("max-transfers", 1, 100_000),
            config.timer("transfer-wait"),
            config.timer("request-wait"),
            config.timer("stall-timeout"),
            ClientSettings.of(ConfigFactory.parseString(WINDOWS).withFallback(application)));
    if (!settings.host.isLoopbackAddress() && !settings.authenticates()) {
      throw config.bad("host", "is beyond loopback, which demands token-file or client-ca");
    }
    return settings;
  }

  /** What the transfers of an open port may take. */
  public long heapBytes() {
    return maxTransfers * TRANSFER_BYTES;
  }

  /** Whether each client must show the token or a certificate. */
  public boolean authenticates() {
    return token.isPresent() || clientCa.isPresent();
  }

  /** Whether the port must not open without a certificate of its own. */
  public boolean needsTls() {
    return clientCa.isPresent() || !host.isLoopbackAddress();
  }

  private static InetAddress host(CheckedConfig config) {
    try {
      return InetAddress.getByName(config.text("host"));
    } catch (UnknownHostException e) {
      throw config.bad("host", "is no known host");
    }
  }

  private static Optional<Path> file(CheckedConfig config, String key) {
    String name = config.text(key);
    try {
      if (!name.isEmpty() && !Files.isReadable(Path.of(name))) {
        throw config.bad(key, "cannot read " + name);
      }
      return name.isEmpty() ? Optional.empty() : Optional.of(Path.of(name));
    } catch (InvalidPathException e) {
      throw config.bad(key, e.getMessage());
    }
  }

  private static String token(CheckedConfig config, Path file) {
    try {
      String token = Files.readString(file).lines().findFirst().orElse("");
      if (!token.matches("[A-Za-z0-9._~+/=-]{16,512}")) {
        throw config.bad("token-file", "must begin with a line of 16 to 512 of A-Za-z0-9._~+/=-");
      }
      return token;
    } catch (IOException e) {
      throw config.bad("token-file", "cannot read " + file + ": " + e);
    }
  }

  /** Without the token. */
  @Override
  public String toString() {
    return "WebHdfsSettings[" + host.getHostAddress() + "]";
  }
}
