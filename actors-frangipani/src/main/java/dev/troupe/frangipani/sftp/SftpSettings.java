package dev.troupe.frangipani.sftp;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.net.CheckedConfig;
import dev.troupe.net.peer.AllowedAccounts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The typed view of {@code troupe.frangipani.sftp}. */
public record SftpSettings(
    Optional<Path> authorizedKeys,
    Optional<Path> passwordFile,
    boolean sync,
    int maxSessions,
    int maxHandles,
    Duration loginTimeLimit,
    List<String> allowedAccounts) {
  static final String PATH = "troupe.frangipani.sftp.";

  /**
   * Of an application's whole configuration.
   *
   * @throws ConfigException with the key of a value that is missing or out of its bounds
   */
  public static SftpSettings of(Config config) {
    CheckedConfig own = new CheckedConfig(config, "troupe.frangipani.sftp");
    return new SftpSettings(
        file(config, "authorized-keys"),
        file(config, "password-file"),
        config.getBoolean(PATH + "sync"),
        own.count("max-sessions", 1, Integer.MAX_VALUE),
        own.count("max-handles", 1, Integer.MAX_VALUE),
        own.timer("login-time-limit"),
        AllowedAccounts.namesIn(config));
  }

  /** Whether a client needs a key or the password, on loopback too. */
  public boolean demandsAuthentication() {
    return authorizedKeys.isPresent() || passwordFile.isPresent();
  }

  private static Optional<Path> file(Config config, String key) {
    return Optional.of(config.getString(PATH + key)).filter(text -> !text.isEmpty()).map(Path::of);
  }
}
