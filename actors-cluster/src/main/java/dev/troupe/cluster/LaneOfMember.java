package dev.troupe.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.net.LaneSettings;
import dev.troupe.net.tls.MutualTls;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.remote.artery.tcp.ssl.RotatingKeysSSLEngineProvider;

/**
 * The section {@code troupe.cluster.lane}: the data lane listens where Pekko's remoting does, and
 * has its TLS.
 */
final class LaneOfMember {
  private static final String LANE = ClusterSettings.SECTION + "lane.";
  private static final String ARTERY = "pekko.remote.artery.";
  private static final String ALLOWED = "troupe.net.allowed-networks";

  /** Those that read the files of {@code rotating-keys-engine}; Pekko's default has key stores. */
  private static final Set<String> PEM_ENGINES =
      Set.of(RotatingKeysSSLEngineProvider.class.getName(), MutualTls.class.getName());

  private LaneOfMember() {}

  static LaneSettings settings(ActorSystem<?> system, String name) {
    return settings(system.settings().config(), system.address().getHost().orElseThrow(), name);
  }

  static LaneSettings settings(Config config, String host, String name) {
    String bindHost = bindHost(config, host);
    int port = config.getInt(LANE + "port");
    if (port < 0 || port > 65535) {
      throw new ConfigException.BadValue(LANE + "port", "must be 0 to 65535");
    }
    Optional<LaneSettings.Tls> tls = ownTls(config).or(() -> tlsOfRemoting(config));
    if (tls.isEmpty() && config.getStringList(ALLOWED).isEmpty() && !isLoopback(bindHost)) {
      throw new ConfigException.Generic(
          ("the data port listens at %s, so it needs PEM files in %stls, or the members' networks,"
                  + " such as %s = [\"10.0.0.0/8\"]")
              .formatted(bindHost, LANE, ALLOWED));
    }
    return new LaneSettings(name, Optional.of(new LaneSettings.Listen(bindHost, host, port)), tls);
  }

  private static String bindHost(Config config, String host) {
    String key = ARTERY + "bind.hostname";
    try {
      return switch (config.getString(key)) {
        case "" -> host;
        case "<getHostAddress>", "<getHostName>" -> InetAddress.getLocalHost().getHostAddress();
        default -> config.getString(key);
      };
    } catch (UnknownHostException e) {
      throw new ConfigException.BadValue(key, "this machine's name has no address", e);
    }
  }

  private static Optional<LaneSettings.Tls> ownTls(Config config) {
    Config own = config.getConfig(LANE + "tls");
    List<String> keys = List.of("certificate", "key", "ca");
    long given = keys.stream().filter(key -> !own.getString(key).isEmpty()).count();
    if (given > 0 && given < keys.size()) {
      throw new ConfigException.BadValue(LANE + "tls", "must name all three files, or none");
    }
    return given == 0 ? Optional.empty() : Optional.of(files(own, "certificate", "key", "ca"));
  }

  private static Optional<LaneSettings.Tls> tlsOfRemoting(Config config) {
    if (!config.getString(ARTERY + "transport").equalsIgnoreCase("tls-tcp")
        || !PEM_ENGINES.contains(config.getString(ARTERY + "ssl.ssl-engine-provider"))) {
      return Optional.empty();
    }
    Config engine = config.getConfig(ARTERY + "ssl.rotating-keys-engine");
    return Optional.of(files(engine, "cert-file", "key-file", "ca-cert-file"));
  }

  private static LaneSettings.Tls files(Config in, String certificate, String key, String ca) {
    return new LaneSettings.Tls(
        Path.of(in.getString(certificate)), Path.of(in.getString(key)), Path.of(in.getString(ca)));
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
