package dev.troupe.app.ops;

import java.util.Locale;
import java.util.Set;

/**
 * What a node listens for. Part of the contract: node i of a cluster that {@code up} has made has
 * them at base port + 10 i, and the next ones, in this order; new ones come last.
 */
public enum NodePort {
  /** The Redis protocol. */
  REDIS,
  /** Status, health and metrics. */
  HTTP,
  /** Pekko's remoting. */
  CLUSTER,
  /** The data lane, which all services of a node share. */
  DATA,
  /** SFTP, to the files of Frangipani. */
  SFTP("frangipani"),
  /** ZooKeeper's client protocol. */
  ZOOKEEPER("zookeeper"),
  /** The Redis protocol for clients of Redis Cluster, where a node speaks for its own slots. */
  SLOTS("store"),
  /** WebHDFS, to the files of GFS. It skips a number, which the port for monitoring has. */
  WEBHDFS("gfs"),
  /** memcached's protocols, to the items of the chains. */
  MEMCACHED("craq");

  /** Null for the ports that every node is given. */
  private final String role;

  NodePort() {
    this(null);
  }

  NodePort(String role) {
    this.role = role;
  }

  /** True for the client port of one role, which only the nodes with that role have. */
  public boolean isOptional() {
    return role != null;
  }

  /** Whether a node with these roles has it. */
  public boolean isFor(Set<String> roles) {
    return role == null || roles.contains(role);
  }

  /** Its usual number on a node with this cluster port. */
  public int beside(int clusterPort) {
    return clusterPort + offset() - CLUSTER.offset();
  }

  /** How far behind a node's first port it usually is. */
  int offset() {
    return compareTo(SLOTS) > 0 ? ordinal() + 1 : ordinal();
  }

  /** Its name in settings and in a node's status. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * True if a node that is not told the number, and finds the usual one taken, listens elsewhere:
   * its status tells where.
   */
  public boolean moves() {
    return this == DATA || isOptional();
  }
}
