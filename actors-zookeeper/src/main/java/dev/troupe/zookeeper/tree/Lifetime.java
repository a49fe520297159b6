package dev.troupe.zookeeper.tree;

/** When a znode goes without a delete. Times are milliseconds of log time. */
public sealed interface Lifetime {
  long NEVER = Long.MAX_VALUE;

  /** When the znode goes if it has no children then. */
  default long due(Znode node) {
    return NEVER;
  }

  enum Persistent implements Lifetime {
    INSTANCE
  }

  /** It ends with its session (§2.1). */
  record Ephemeral(long session) implements Lifetime {}

  /**
   * It ends with its last child.
   *
   * @param grace how long it stays empty, so that a lock's folder is not made anew for each holder
   * @param unused how long it waits for its first child; 0 is for ever
   */
  record Container(long grace, long unused) implements Lifetime {
    @Override
    public long due(Znode node) {
      if (node.history().created() != 0) {
        return node.history().time() + grace;
      }
      return unused == 0 ? NEVER : node.content().ctime() + unused;
    }
  }

  /** It ends when its data are so old. */
  record Ttl(long millis) implements Lifetime {
    public static final long MAX = (1L << 40) - 1;

    @Override
    public long due(Znode node) {
      return node.content().mtime() + millis;
    }
  }
}
