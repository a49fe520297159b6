package dev.troupe.suite;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Three nodes in the place of a test's server or cluster. Each of its servers is a relay to one of
 * them. A server that the test stops is a closed port; the nodes go on.
 */
public final class Ensemble {
  private final Scope scope = Scope.current();
  private final Cluster cluster;
  private final int servers;

  /** The port of each server that is started. */
  private final Map<Integer, Integer> started = new TreeMap<>();

  private final Map<Integer, Relay> listening = new HashMap<>();
  private boolean ended;

  /**
   * The ensemble that the running test knows by this key; a new one has an empty tree.
   *
   * @param servers how many the test believes in
   * @param leastTicks of a session's timeout; the most is 20
   */
  public static Ensemble of(Object key, int servers, int tickMillis, int leastTicks) {
    return Scope.current()
        .ensembles
        .computeIfAbsent(key, absent -> new Ensemble(servers, tickMillis, leastTicks));
  }

  private Ensemble(int servers, int tickMillis, int leastTicks) {
    this.servers = servers;
    this.cluster =
        Clusters.take(
            new Cluster.Settings(
                Math.max(1000, leastTicks * tickMillis),
                Math.max(1000, 20 * tickMillis),
                Integer.getInteger("znode.container.checkIntervalMs", 60_000)));
  }

  /** Starts a server at this port, or at a free one for 0, and returns the port. */
  public synchronized int start(int server, int port) {
    if (ended) {
      throw new IllegalStateException("the test is over, and its nodes serve another");
    }
    started.put(server, port);
    if (started.size() > servers / 2) {
      started.replaceAll((each, wished) -> listening.computeIfAbsent(each, this::bind).port());
    }
    return started.get(server);
  }

  /** As in ZooKeeper, a minority of the servers takes no client. */
  public synchronized void stop(int server) {
    started.remove(server);
    for (int each : List.copyOf(listening.keySet())) {
      if (each == server || started.size() <= servers / 2) {
        listening.remove(each).close();
      }
    }
  }

  private Relay bind(int server) {
    try {
      int node = cluster.port(server % Cluster.NODES);
      Relay relay = new Relay(started.get(server), node, scope.connections::incrementAndGet);
      Fence.allow(relay.port());
      return relay;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  synchronized void end() {
    ended = true;
    listening.values().forEach(Relay::close);
    listening.clear();
    started.clear();
    Clusters.giveBack(cluster);
  }
}
