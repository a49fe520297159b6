package dev.troupe.cluster.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.testkit.process.FreePorts;
import dev.troupe.testkit.real.RealCluster;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Each node's name and ports, and the voters. They replace what the application has. */
final class NodeConfigs {
  private static final String MEMBERS = "troupe.replicated.members";

  private final Map<String, Config> byName = new HashMap<>();
  private final List<String> portKeys;

  NodeConfigs(RealCluster cluster, List<String> voters, List<String> portKeys) {
    this.portKeys = portKeys;
    Map<String, String> addresses = new HashMap<>();
    voters.forEach(name -> addresses.put(name, cluster.node(name).address().toString()));
    Config shared =
        replacing("troupe.cluster.voters", addresses).withFallback(replacing(MEMBERS, addresses));
    int count = cluster.nodes().size() * portKeys.size();
    // The nodes' own ports are free too, as none of them runs yet.
    Set<Integer> free = new HashSet<>(FreePorts.find(count + cluster.ports().size()));
    free.removeAll(new HashSet<>(cluster.ports()));
    Iterator<Integer> ports = free.iterator();
    for (var node : cluster.nodes()) {
      Map<String, Object> own = new HashMap<>(Map.of("troupe.cluster.name", node.name()));
      portKeys.forEach(key -> own.put(key, ports.next()));
      byName.put(node.name(), ConfigFactory.parseMap(own).withFallback(shared));
    }
  }

  /** Objects merge with those behind them, unless a plain value stands between. */
  private static Config replacing(String key, Map<String, String> addresses) {
    return ConfigValueFactory.fromMap(addresses)
        .withFallback(ConfigValueFactory.fromAnyRef(null))
        .atPath(key);
  }

  List<Integer> ports(String name) {
    return portKeys.stream().map(of(name)::getInt).toList();
  }

  Config of(String name) {
    return byName.get(name);
  }
}
