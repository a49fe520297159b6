package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import java.util.Optional;

/** The setting {@code troupe.node.admin-port}. */
public final class AdminPortSetting {

  private static final String SETTING = "admin-port";

  private AdminPortSetting() {}

  /**
   * Empty if the port is closed.
   *
   * @throws BadSetting naming the key
   */
  public static Optional<Integer> number(Config config, NodeSettings node) {
    SettingsReader in = new SettingsReader(config);
    if (in.optionalText(SETTING).orElse("off").equals("off")) {
      return Optional.empty();
    }
    int port = in.port(SETTING);
    in.require(node.tls().isPresent(), SETTING, "demands tls.certificate, tls.key and tls.ca");
    return Optional.of(in.unused(SETTING, port, node.ports()));
  }
}
