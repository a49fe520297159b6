package dev.troupe.app.ops;

import java.net.BindException;
import java.util.Locale;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/**
 * Names the ports that the released API knows. It does not grow: a service declares its ports
 * itself, and a node's status lists them all.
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
  SFTP,
  /** ZooKeeper's client protocol. */
  ZOOKEEPER,
  /** The Redis protocol for clients of Redis Cluster, where a node speaks for its own slots. */
  SLOTS,
  /** WebHDFS, to the files of GFS. */
  WEBHDFS,
  /** memcached's protocols, to the items of the chains. */
  MEMCACHED,
  /** PostgreSQL's protocol, to Aurora's database. */
  SQL,
  /** libSQL's Hrana over HTTP, to the same database. */
  HRANA;

  @SuppressWarnings("ImmutableEnumChecker") // a record of strings and a number
  private final DeclaredPort declared = DeclaredPort.named(key());

  @InternalApi
  public DeclaredPort declared() {
    return declared;
  }

  /** True for the client port of one role, which only the nodes with that role have. */
  public boolean isOptional() {
    return declared.isOptional();
  }

  /** Whether a node with these roles has it. */
  public boolean isFor(Set<String> roles) {
    return declared.isFor(roles);
  }

  /** Its usual number on a node with this cluster port. */
  public int beside(int clusterPort) {
    return declared.beside(clusterPort);
  }

  /** Its name in settings and in a node's status. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The failure to open it, which names its setting. */
  @InternalApi
  public BindException cannotListen(int number, Throwable cause) {
    return declared.cannotListen(number, cause);
  }

  /**
   * True if a node that is not told the number, and finds the usual one taken, listens elsewhere:
   * its status tells where.
   */
  public boolean moves() {
    return declared.moves();
  }
}
