package dev.troupe.app.kv;

import dev.troupe.app.place.Place;
import dev.troupe.app.routes.NodeAccounts;
import dev.troupe.net.peer.AllowedAccounts;

/**
 * Where a node speaks the Redis protocol.
 *
 * @param name the node's
 * @param host its host or address
 * @param port its port
 * @param accounts of this machine that may be behind the port, unless TLS tells who is
 */
public record Endpoint(String name, String host, int port, AllowedAccounts accounts) {

  /** An address that the user has named. */
  public Endpoint(String name, String host, int port) {
    this(name, host, port, AllowedAccounts.ALL);
  }

  /** The endpoint of a node. */
  public static Endpoint of(Place place) {
    return new Endpoint(place.name(), place.host(), place.redis(), NodeAccounts.of(place));
  }

  @Override
  public String toString() {
    return name + " (" + host + ":" + port + ")";
  }
}
