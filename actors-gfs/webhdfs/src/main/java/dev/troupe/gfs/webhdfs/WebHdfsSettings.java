package dev.troupe.gfs.webhdfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.GfsLimits;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.http.HttpPortSettings;
import dev.troupe.net.port.PortAccess;
import java.net.InetAddress;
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
    HttpPortSettings http,
    InetAddress host,
    Optional<String> token,
    Optional<Path> clientCa,
    boolean checkPermissions,
    boolean redirectToOthers,
    int maxTransfers,
    Duration transferWait,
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
    HttpPortSettings http = HttpPortSettings.of(application, SECTION);
    WebHdfsSettings settings =
        new WebHdfsSettings(
            application.getBoolean(SECTION + ".enabled"),
            http,
            http.access().address(),
            config.secret(
                "token-file", "[A-Za-z0-9._~+/=-]{16,512}", "16 to 512 of A-Za-z0-9._~+/=-"),
            config.file("client-ca"),
            application.getBoolean(SECTION + ".check-permissions"),
            application.getBoolean(SECTION + ".redirect-to-others"),
            config.text("max-transfers").equals("auto")
                ? (int) Math.max(8, Runtime.getRuntime().maxMemory() / 16 / TRANSFER_BYTES)
                : config.count("max-transfers", 1, 100_000),
            config.timer("transfer-wait"),
            ClientSettings.of(ConfigFactory.parseString(WINDOWS).withFallback(application)));
    http.access().demandBeyondLoopback(settings.authenticates(), "token-file or client-ca");
    return settings;
  }

  public PortAccess access() {
    return http.access();
  }

  int maxConnections() {
    return access().maxConnections();
  }

  /** What the transfers of an open port may take. */
  public long heapBytes() {
    return maxTransfers * TRANSFER_BYTES;
  }

  /** Whether each client must log in. */
  public boolean authenticates() {
    return token.isPresent() || clientCa.isPresent() || access().loginRequired();
  }

  /** Whether the port must not open without a certificate of its own. */
  public boolean needsTls() {
    return clientCa.isPresent() || !host.isLoopbackAddress();
  }

  /** Without the token. */
  @Override
  public String toString() {
    return "WebHdfsSettings[" + host.getHostAddress() + "]";
  }
}
