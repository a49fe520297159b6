package dev.troupe.app.ops;

import java.net.BindException;
import java.util.Locale;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a node listens for. Part of the contract: node i of a cluster that {@code up} has made has
 * them at base port + 10 i, and the next ones, in this order. New ones come last, at the offsets
 * 10,003 to 10,009; {@code init} gives 10,002 to the admin port.
 */
public enum NodePort {
  /** The Redis protocol. */
  REDIS(0, null),
  /** Status, health and metrics. */
  HTTP(1, null),
  /** Pekko's remoting. */
  CLUSTER(2, null),
  /** The data lane, which all services of a node share. */
  DATA(3, null),
  /** SFTP, to the files of Frangipani. */
  SFTP(4, "frangipani"),
  /** ZooKeeper's client protocol. */
  ZOOKEEPER(5, "zookeeper"),
  /** The Redis protocol for clients of Redis Cluster, where a node speaks for its own slots. */
  SLOTS(6, "store"),
  /** WebHDFS, to the files of GFS. It skips a number, which the port for monitoring has. */
  WEBHDFS(8, "gfs"),
  /** memcached's protocols, to the items of the chains. */
  MEMCACHED(9, "craq"),
  /** PostgreSQL's protocol, to Aurora's database. */
  SQL(10_000, "aurora"),
  /** libSQL's Hrana over HTTP, to the same database. */
  HRANA(10_001, "aurora");

  private final int offset;

  /** Null for the ports that every node is given. */
  private final String role;

  NodePort(int offset, String role) {
    this.offset = offset;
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
    return offset;
  }

  /** Its name in settings and in a node's status. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The failure to open it, which names its setting. */
  @InternalApi
  public BindException cannotListen(int number, Throwable cause) {
    String why = "cannot listen at port %s (troupe.node.ports.%s)".formatted(number, key());
    return (BindException) new BindException(why).initCause(cause);
  }

  /**
   * True if a node that is not told the number, and finds the usual one taken, listens elsewhere:
   * its status tells where.
   */
  public boolean moves() {
    return this == DATA || isOptional();
  }
}
