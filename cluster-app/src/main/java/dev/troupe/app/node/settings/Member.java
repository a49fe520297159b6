package dev.troupe.app.node.settings;

import dev.troupe.app.node.ServiceCatalog;
import dev.troupe.app.place.Ports;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.pekko.actor.AddressFromURIString;

/**
 * One node as all nodes know it.
 *
 * @param name its name, and its member id in Raft groups
 * @param host under which the others reach it
 * @param clusterPort of Pekko's remoting
 * @param redisPort of the Redis protocol
 * @param roles the services that it plays
 */
public record Member(
    String name, String host, int clusterPort, int redisPort, SortedSet<String> roles) {

  /** What {@link #isHost} takes, as the end of a sentence. */
  public static final String HOSTS =
      "must be an address (10.0.0.1, fd00::1) or a name of letters, digits and '-', with dots between"
          + " its parts, the last of which begins with a letter; no '_' (Docker Compose: set"
          + " `hostname` or a network's `aliases`)";

  /** Keeps the roles as they are now. */
  public Member {
    roles = Collections.unmodifiableSortedSet(new TreeSet<>(roles));
  }

  /** One that has the usual roles. */
  public Member(String name, String host, int clusterPort, int redisPort) {
    this(name, host, clusterPort, redisPort, ServiceCatalog.usual());
  }

  /** The address of its ActorSystem. */
  public String address() {
    return "pekko://" + NodeSettings.SYSTEM + "@" + withPort(host, clusterPort);
  }

  /** The host as it stands in addresses. */
  public String hostInAddress() {
    return Ports.inAddress(host);
  }

  /** Host and port in one. */
  public static String withPort(String host, int port) {
    return Ports.inAddress(host) + ":" + port;
  }

  /**
   * True if a node can have this host: Pekko's addresses are URIs, which do not take every name.
   */
  public static boolean isHost(String host) {
    return host.matches("[A-Za-z0-9._-]{1,253}|\\[?[0-9A-Fa-f:.]{2,45}\\]?")
        && AddressFromURIString.unapply("pekko://x@" + withPort(host, 1)).isDefined();
  }
}
