package dev.troupe.gfs.webhdfs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.gfs.ClientSettings;
import dev.troupe.gfs.transfer.TransferSettings;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.http.HttpPortSettings;
import dev.troupe.net.port.PortAccess;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Optional;

/**
 * {@code troupe.webhdfs}, read once and checked; {@code reference.conf} says what each key means.
 */
public record WebHdfsSettings(
    boolean enabled,
    HttpPortSettings http,
    InetAddress host,
    Optional<String> token,
    Optional<Path> clientCa,
    boolean checkPermissions,
    boolean redirectToOthers,
    TransferSettings transfers) {

  /** Where these settings are. */
  public static final String SECTION = "troupe.webhdfs";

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
            TransferSettings.of(application, SECTION));
    http.access().demandBeyondLoopback(settings.authenticates(), "token-file or client-ca");
    return settings;
  }

  public PortAccess access() {
    return http.access();
  }

  /** For the port's own client of GFS. */
  public ClientSettings client() {
    return transfers.client();
  }

  /** What the transfers of an open port may take. */
  public long heapBytes() {
    return transfers.heapBytes();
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
