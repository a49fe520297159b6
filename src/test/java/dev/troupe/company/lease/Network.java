package dev.troupe.company.lease;

import dev.troupe.testkit.process.FreePorts;
import dev.troupe.testkit.process.TcpRelay;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * Relays on loopback for Artery's connections and Raft's lanes. In each node's hosts file, another
 * node's name stands for the relay to it. Artery's test mode would not do: its blackholes drop both
 * directions.
 */
final class Network implements AutoCloseable {
  static final List<Integer> NODES = List.of(1, 2, 3);

  private record Link(int from, int to, TcpRelay relay) {}

  private final List<Integer> ports = FreePorts.find(2 * NODES.size());
  private final List<Link> links = new ArrayList<>();

  Network() {
    for (int from : NODES) {
      for (int to : NODES) {
        if (from != to) {
          link(from, to, arteryPort(to));
          link(from, to, lanePort(to));
        }
      }
    }
  }

  private void link(int from, int to, int port) {
    links.add(new Link(from, to, TcpRelay.to(port, new InetSocketAddress(ip(from, to), port))));
  }

  private static String ip(int from, int to) {
    return from == to ? "127.0.0.1" : "127.0." + from + "." + to;
  }

  static String host(int node) {
    return "n" + node + ".test";
  }

  static String hostsFile(int node) {
    return NODES.stream()
        .map(to -> ip(node, to) + " " + host(to) + "\n")
        .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
  }

  int arteryPort(int node) {
    return ports.get(2 * node - 2);
  }

  int lanePort(int node) {
    return ports.get(2 * node - 1);
  }

  /** Silently drops the bytes of each sender and receiver that match. */
  void cut(BiPredicate<Integer, Integer> dropped) {
    for (Link link : links) {
      if (dropped.test(link.from(), link.to())) {
        link.relay().dropToTarget();
      }
      if (dropped.test(link.to(), link.from())) {
        link.relay().dropFromTarget();
      }
    }
  }

  void heal() {
    links.forEach(link -> link.relay().heal());
  }

  @Override
  public void close() {
    links.forEach(link -> link.relay().close());
  }
}
