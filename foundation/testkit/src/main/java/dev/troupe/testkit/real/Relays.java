package dev.troupe.testkit.real;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * A relay before each node of a cluster, and the faults of each link. The relays know a sender by
 * the UID of its ActorSystem, which Artery writes into each frame.
 */
final class Relays implements AutoCloseable {

  private final List<String> names;
  private final Map<Long, String> nodeOfUid = new ConcurrentHashMap<>();
  private final Map<String, Map<String, LinkFaults>> links = new TreeMap<>();
  private final List<FrameRelay> relays = new ArrayList<>();
  private final List<Integer> targets;

  /**
   * @param ports where the nodes are reached
   * @param targets where they listen, in the same order
   */
  Relays(List<String> names, List<Integer> ports, List<Integer> targets) {
    this.names = names;
    this.targets = targets;
    for (String from : names) {
      Map<String, LinkFaults> sent = new TreeMap<>();
      names.forEach(to -> sent.put(to, new LinkFaults()));
      links.put(from, sent);
    }
    try {
      for (int i = 0; i < names.size(); i++) {
        String to = names.get(i);
        relays.add(
            new FrameRelay(ports.get(i), targets.get(i), uid -> nodeOf(uid).map(n -> link(n, to))));
      }
    } catch (RuntimeException taken) {
      close();
      throw taken;
    }
  }

  void register(String name, ActorSystem<?> system) {
    nodeOfUid.put(((ExtendedActorSystem) system.classicSystem()).uid(), name);
  }

  private Optional<String> nodeOf(long uid) {
    return Optional.ofNullable(nodeOfUid.get(uid));
  }

  LinkFaults link(String from, String to) {
    return links.get(from).get(to);
  }

  /** Where a node listens. */
  Config configOf(String name) {
    int place = names.indexOf(name);
    return ConfigFactory.parseString(
        """
        pekko.remote.artery {
          bind.hostname = "127.0.0.1"
          bind.port = %s
        }
        """
            .formatted(targets.get(place)));
  }

  void heal() {
    links.values().forEach(sent -> sent.values().forEach(LinkFaults::heal));
  }

  @Override
  public void close() {
    relays.forEach(FrameRelay::close);
  }
}
