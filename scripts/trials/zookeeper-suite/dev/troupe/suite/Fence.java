package dev.troupe.suite;

import java.security.Permission;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Lets the tests connect only to loopback ports of its own nodes and relays. So none reaches a
 * ZooKeeper that runs elsewhere, nor the hosts and ports that some of them name.
 */
@SuppressWarnings("removal")
final class Fence extends SecurityManager {
  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1");
  private static final Set<Integer> PORTS = ConcurrentHashMap.newKeySet();
  private static final int LOOK_UP = -1;

  static void raise() {
    System.setSecurityManager(new Fence());
  }

  static void allow(int port) {
    PORTS.add(port);
  }

  @Override
  public void checkConnect(String host, int port) {
    if (!LOOPBACK.contains(host) || !(port == LOOK_UP || PORTS.contains(port))) {
      throw new SecurityException(host + ":" + port + " is no port of this suite");
    }
  }

  @Override
  public void checkConnect(String host, int port, Object context) {
    checkConnect(host, port);
  }

  /** zkCli, which some tests run, would end the JVM of all. */
  @Override
  public void checkExit(int status) {
    if (!Thread.currentThread().getName().matches("main|abort|SIG.*")) {
      throw new SecurityException("a test must not end the JVM");
    }
  }

  @Override
  public void checkPermission(Permission permission) {}

  @Override
  public void checkPermission(Permission permission, Object context) {}
}
