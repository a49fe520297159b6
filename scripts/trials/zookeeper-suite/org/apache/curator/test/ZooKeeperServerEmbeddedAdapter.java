package org.apache.curator.test;

import dev.troupe.suite.Ensemble;
import java.util.List;
import java.util.Properties;

/** Hides Curator's class of this name, by which TestingServer and TestingCluster start servers. */
public class ZooKeeperServerEmbeddedAdapter implements ZooKeeperMainFace {
  private Ensemble ensemble;
  private int server;
  private int port;

  @Override
  public void start(QuorumPeerConfigBuilder builder) {
    Properties config;
    try {
      config = builder.buildProperties();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
    List<String> cluster =
        config.stringPropertyNames().stream().filter(key -> key.startsWith("server.")).sorted().toList();
    // The servers of a cluster have these lines in common; a single one is known by its folder.
    Object key =
        cluster.isEmpty() ? config.get("dataDir") : cluster.stream().map(config::get).toList();
    int tickMillis = Integer.parseInt(config.getProperty("tickTime"));
    ensemble = Ensemble.of(key, Math.max(1, cluster.size()), tickMillis, 1);
    server = Math.max(0, cluster.indexOf("server." + builder.getInstanceSpec().getServerId()));
    port = ensemble.start(server, Integer.parseInt(config.getProperty("clientPort")));
  }

  @Override
  public int getClientPort() {
    return port;
  }

  @Override
  public void kill() {
    close();
  }

  @Override
  public void close() {
    if (ensemble != null) {
      ensemble.stop(server);
    }
  }
}
