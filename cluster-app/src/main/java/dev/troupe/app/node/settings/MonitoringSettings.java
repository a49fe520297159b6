package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import dev.troupe.net.IpNetworks;
import dev.troupe.net.http.HttpPortSettings;
import dev.troupe.net.peer.AllowedAccounts;
import dev.troupe.net.port.PortAccess;
import java.time.Duration;
import java.util.Optional;

/** The section {@code troupe.node.monitoring}; {@code reference.conf} explains each key. */
public record MonitoringSettings(HttpPortSettings http, int port) {

  /** The next number behind the node's other ports, if they have their usual order. */
  private static final int BEHIND_HTTP = 6;

  /**
   * Empty while no network is allowed.
   *
   * @throws BadSetting naming the key
   */
  public static Optional<MonitoringSettings> of(Config config, NodeSettings node) {
    SettingsReader in = new SettingsReader(config);
    Optional<IpNetworks> networks = IpNetworks.parse(in.texts("monitoring.allowed-networks"));
    in.require(networks.isPresent(), "monitoring.allowed-networks", "must be " + IpNetworks.FORMS);
    if (networks.orElseThrow().isEmpty()) {
      return Optional.empty();
    }
    boolean auto = in.optionalText("monitoring.port").equals(Optional.of("auto"));
    int port = auto ? node.httpPort() + BEHIND_HTTP : in.port("monitoring.port");
    in.unused("monitoring.port", port, node.ports());
    String host = in.optionalText("monitoring.host").orElse(node.bindHost());
    int max = in.integer("monitoring.max-connections", 1, 10_000);
    Duration limit = in.duration("monitoring.time-limit", Duration.ofMillis(100));
    PortAccess access =
        PortAccess.plain("troupe.node.monitoring", AllowedAccounts.namesIn(config))
            .with(host, networks.get(), max);
    return Optional.of(
        new MonitoringSettings(new HttpPortSettings(access, limit, limit, limit), port));
  }
}
