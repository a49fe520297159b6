package dev.troupe.net;

/** A process, as {@link Address}es name it: theirs without the actor. */
record LanePeer(String node, String host, int port) {

  static LanePeer of(Address address) {
    return new LanePeer(address.node(), address.host(), address.port());
  }

  Address actor(String name) {
    return new Address(node, host, port, name);
  }

  /** Whether connections may be opened to it, or only come from it. */
  boolean listens() {
    return port != 0 && !host.isEmpty();
  }

  @Override
  public String toString() {
    return listens() ? node + "(" + host + ":" + port + ")" : node;
  }
}
