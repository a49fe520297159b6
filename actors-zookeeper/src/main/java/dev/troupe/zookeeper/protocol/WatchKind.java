package dev.troupe.zookeeper.protocol;

/** The kinds of watches. The first two fire once (§2.1); the others stay. */
public enum WatchKind {
  /** A znode's creation, data and deletion. */
  DATA,
  /** A znode's list of children, and its deletion. */
  CHILDREN,
  /** Both of these. */
  PERSISTENT,
  /** Creation, data and deletion of a znode and of all below it. */
  RECURSIVE;

  public boolean firesOnce() {
    return this == DATA || this == CHILDREN;
  }

  public boolean sees(EventType type) {
    return switch (this) {
      case DATA, RECURSIVE -> type != EventType.CHILDREN_CHANGED;
      case CHILDREN -> type == EventType.CHILDREN_CHANGED || type == EventType.DELETED;
      case PERSISTENT -> true;
    };
  }
}
