package dev.troupe.zookeeper;

import dev.troupe.net.IpNetworks;
import java.net.InetAddress;
import org.apache.pekko.annotation.InternalApi;

/** The networks whose machines may connect to the port. An empty list lets all connect. */
@InternalApi
public final class AllowedNetworks {
  static final AllowedNetworks ALL = new AllowedNetworks(IpNetworks.NONE);

  private final IpNetworks networks;

  AllowedNetworks(IpNetworks networks) {
    this.networks = networks;
  }

  boolean isEmpty() {
    return networks.isEmpty();
  }

  /**
   * Whether a client may connect. The member's own machine always may, for the sake of its tools.
   *
   * @param own the address that the client has connected to
   */
  public boolean admit(InetAddress client, InetAddress own) {
    return networks.admit(client, own);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof AllowedNetworks allowed && networks.equals(allowed.networks);
  }

  @Override
  public int hashCode() {
    return networks.hashCode();
  }
}
