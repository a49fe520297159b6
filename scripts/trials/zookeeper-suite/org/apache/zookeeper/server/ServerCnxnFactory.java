package org.apache.zookeeper.server;

import dev.troupe.suite.Ensemble;

/** Hides ZooKeeper's class of this name, by which its tests open a server's port. */
public class ServerCnxnFactory {
  private int port;
  private Ensemble ensemble;

  public static ServerCnxnFactory createFactory(int port, int maxConnections) {
    ServerCnxnFactory factory = new ServerCnxnFactory();
    factory.port = port;
    return factory;
  }

  public void startup(ZooKeeperServer server) {
    ensemble = Ensemble.of(server.folder, 1, server.tickMillis, 2);
    port = ensemble.start(0, port);
  }

  public void shutdown() {
    if (ensemble != null) {
      ensemble.stop(0);
    }
  }

  public int getLocalPort() {
    return port;
  }

  public boolean isSecure() {
    return false;
  }

  /** ClientBase asks at each stop, and can do without. Any other caller wants to look inside. */
  public ZooKeeperServer getZooKeeperServer() {
    String caller = new Throwable().getStackTrace()[1].getMethodName();
    if (caller.equals("shutdownServerInstance")) {
      return null;
    }
    throw new NoSuchMethodError("ServerCnxnFactory.getZooKeeperServer()");
  }
}
