package dev.troupe.frangipani.cluster;

import dev.troupe.cluster.Directory;

/**
 * The roster of an application's cluster. Its members come and go, so their number never lowers the
 * copies; and a node that retires says so by a role.
 */
record AnnouncedRoster(Directory directory) implements ServerRoster {
  static final String RETIRING = "frangipani-retiring";

  @Override
  public int count() {
    return Integer.MAX_VALUE;
  }

  @Override
  public boolean isRetiring(String node) {
    Directory.Node member = directory.nodes().get(node);
    return member != null && member.roles().contains(RETIRING);
  }
}
