package dev.troupe.app.node;

import com.typesafe.config.Config;
import dev.troupe.net.IpNetworks;
import java.time.Duration;
import java.util.Optional;

/** The section {@code troupe.node.monitoring}; {@code reference.conf} explains each key. */
record MonitoringSettings(
    IpNetworks networks, String host, int port, int maxConnections, Duration timeLimit) {

  /** The next number behind the node's other ports, if they have their usual order. */
  private static final int BEHIND_HTTP = 6;

  /**
   * Empty while no network is allowed.
   *
   * @throws BadSetting naming the key
   */
  static Optional<MonitoringSettings> of(Config config, NodeSettings node) {
    SettingsReader in = new SettingsReader(config);
    Optional<IpNetworks> networks = IpNetworks.parse(in.texts("monitoring.allowed-networks"));
    in.require(networks.isPresent(), "monitoring.allowed-networks", "must be " + IpNetworks.FORMS);
    if (networks.orElseThrow().isEmpty()) {
      return Optional.empty();
    }
    boolean auto = in.optionalText("monitoring.port").equals(Optional.of("auto"));
    int port = auto ? node.httpPort() + BEHIND_HTTP : in.port("monitoring.port");
    in.require(
        port <= 65_535 && !node.ports().containsValue(port),
        "monitoring.port",
        "must be a port that the node does not use otherwise, not " + port);
    return Optional.of(
        new MonitoringSettings(
            networks.orElseThrow(),
            in.optionalText("monitoring.host").orElse(node.bindHost()),
            port,
            in.integer("monitoring.max-connections", 1, 10_000),
            in.duration("monitoring.time-limit", Duration.ofMillis(100))));
  }
}
