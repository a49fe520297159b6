package org.apache.zookeeper.server.embedded;

import dev.troupe.suite.Ensemble;
import java.nio.file.Path;
import java.util.Properties;

/** Hides ZooKeeper's class of this name, by which a few of its tests start a server. */
class ZooKeeperServerEmbeddedImpl implements ZooKeeperServerEmbedded {
  private static final String HOST = "127.0.0.1";
  private static final int TICK_MILLIS = 3000;

  private final Ensemble ensemble;
  private int port;

  ZooKeeperServerEmbeddedImpl(Properties config, Path folder, ExitHandler onExit) {
    if (!config.getProperty("clientPortAddress", HOST).equals(HOST)) {
      throw new UnsupportedOperationException("the suite's ports are at " + HOST + " alone");
    }
    ensemble = Ensemble.of(folder, 1, TICK_MILLIS, 2);
    port = Integer.parseInt(config.getProperty("clientPort"));
  }

  @Override
  public void start() {
    port = ensemble.start(0, port);
  }

  @Override
  public void start(long limitMillis) {
    start();
  }

  @Override
  public int getClientPort() {
    return port;
  }

  @Override
  public String getConnectionString() {
    return HOST + ":" + port;
  }

  @Override
  public int getSecureClientPort() {
    throw new UnsupportedOperationException("the suite's ports have no TLS");
  }

  @Override
  public String getSecureConnectionString() {
    return HOST + ":" + getSecureClientPort();
  }

  @Override
  public void close() {
    ensemble.stop(0);
  }
}
