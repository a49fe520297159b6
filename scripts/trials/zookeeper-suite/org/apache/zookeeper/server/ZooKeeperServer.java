package org.apache.zookeeper.server;

import java.io.File;

/**
 * Hides ZooKeeper's server, so that none can run in this JVM. It only notes what a test asks for. A
 * test that calls more of it gets a NoSuchMethodError, and does not apply.
 */
public class ZooKeeperServer {
  final File folder;
  final int tickMillis;

  public ZooKeeperServer(File snapshots, File log, int tickMillis) {
    this.folder = snapshots;
    this.tickMillis = tickMillis;
  }

  /** This and the next are read when a test sets how often snapshots are taken. */
  public static int getSnapCount() {
    return Integer.MAX_VALUE;
  }

  public static long getSnapSizeInBytes() {
    return Long.MAX_VALUE;
  }

  public void setCreateSessionTrackerServerId(int id) {}

  public void shutdown() {}
}
