package dev.troupe.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.troupe.net.LaneSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;

/** The section {@code troupe.cluster.lane}: the data lane listens where Pekko's remoting does. */
final class LaneOfMember {
  private static final String LANE = ClusterSettings.SECTION + "lane.";
  private static final String ARTERY = "pekko.remote.artery.";

  private LaneOfMember() {}

  static LaneSettings settings(ActorSystem<?> system, String name) {
    Config config = system.settings().config();
    String host = system.address().getHost().orElseThrow();
    String bind = config.getString(ARTERY + "bind.hostname");
    String bindHost = bind.isEmpty() || bind.startsWith("<") ? host : bind;
    int port = config.getInt(LANE + "port");
    if (port < 0 || port > 65535) {
      throw new ConfigException.BadValue(LANE + "port", "must be 0 to 65535");
    }
    Optional<LaneSettings.Tls> tls = tls(config);
    if (tls.isEmpty() && !isLoopback(bindHost)) {
      throw new ConfigException.BadValue(
          LANE + "tls", "must name its three files, as the data lane listens at " + bindHost);
    }
    return new LaneSettings(name, Optional.of(new LaneSettings.Listen(bindHost, host, port)), tls);
  }

  private static Optional<LaneSettings.Tls> tls(Config config) {
    if (!config.getString(LANE + "tls.certificate").isEmpty()) {
      return Optional.of(files(config.getConfig(LANE + "tls"), "certificate", "key", "ca"));
    }
    return Optional.empty();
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
