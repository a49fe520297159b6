package dev.troupe.zookeeper.server;

import dev.troupe.net.users.Shares;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Refusal;
import dev.troupe.zookeeper.protocol.WatchKind;
import dev.troupe.zookeeper.tree.Change;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The watches of one server's connections. They are local, and end with the connection (§4.4). */
final class Watches {
  private static final int WATCH_BYTES = 200;

  private record Watch(WatchKind kind, String path) {
    long bytes() {
      return WATCH_BYTES + (long) path.length();
    }
  }

  private static final class Owned {
    final Set<Watch> watches = new LinkedHashSet<>();
    final Shares.Holding holding;
    long bytes;

    Owned(Shares.Holding holding) {
      this.holding = holding;
    }
  }

  private final Map<Watch, Set<Connection>> watchers = new HashMap<>();
  private final Map<Connection, Owned> owned = new LinkedHashMap<>();
  private final long maxBytes;
  private final Shares shares;
  private long count;
  private long recursive;

  Watches(long maxBytes) {
    this.maxBytes = maxBytes;
    this.shares = new Shares(maxBytes, "bytes of watches (troupe.zookeeper.max-watch-bytes)");
  }

  void add(Connection connection, WatchKind kind, String path) throws Refusal {
    Watch watch = new Watch(kind, path);
    if (has(connection, kind, path)) {
      return;
    }
    Owned its = owned.containsKey(connection) ? owned.get(connection) : new Owned(shares.open());
    long wanted = its.bytes + watch.bytes();
    Refusal.unless(
        wanted <= maxBytes / 2 && its.holding.hold(connection.peer.user(), wanted).isEmpty(),
        ErrorCode.QUOTA_EXCEEDED);
    owned.putIfAbsent(connection, its);
    its.watches.add(watch);
    watchers.computeIfAbsent(watch, first -> new LinkedHashSet<>(2)).add(connection);
    count(its, watch, 1);
  }

  private void count(Owned its, Watch watch, int sign) {
    its.bytes += sign * watch.bytes();
    its.holding.set(its.bytes);
    count += sign;
    recursive += watch.kind() == WatchKind.RECURSIVE ? sign : 0;
  }

  boolean has(Connection connection, WatchKind kind, String path) {
    Owned its = owned.get(connection);
    return its != null && its.watches.contains(new Watch(kind, path));
  }

  void remove(Connection connection, WatchKind kind, String path) {
    if (has(connection, kind, path)) {
      remove(connection, new Watch(kind, path));
    }
  }

  private void remove(Connection connection, Watch watch) {
    Owned its = owned.get(connection);
    its.watches.remove(watch);
    count(its, watch, -1);
    if (its.watches.isEmpty()) {
      owned.remove(connection);
    }
    Set<Connection> others = watchers.get(watch);
    others.remove(connection);
    if (others.isEmpty()) {
      watchers.remove(watch);
    }
  }

  void removeAll(Connection connection) {
    if (owned.containsKey(connection)) {
      List.copyOf(owned.get(connection).watches).forEach(watch -> remove(connection, watch));
    }
  }

  /** The connections that watch for a change, each once. Watches that fire once are removed. */
  Set<Connection> fire(Change change) {
    if (count == 0) {
      return Set.of();
    }
    Set<Connection> told = new LinkedHashSet<>();
    for (WatchKind kind : WatchKind.values()) {
      if (kind.sees(change.type())) {
        fire(new Watch(kind, change.path()), told);
      }
    }
    if (recursive > 0 && WatchKind.RECURSIVE.sees(change.type())) {
      for (String above = change.path(); !Paths.isRoot(above); ) {
        above = Paths.parent(above);
        fire(new Watch(WatchKind.RECURSIVE, above), told);
      }
    }
    return told;
  }

  private void fire(Watch watch, Set<Connection> told) {
    Set<Connection> watching = watchers.get(watch);
    if (watching != null) {
      told.addAll(watching);
      if (watch.kind().firesOnce()) {
        new ArrayList<>(watching).forEach(connection -> remove(connection, watch));
      }
    }
  }

  long count() {
    return count;
  }

  /** A path counts once for each kind of watch on it. */
  int paths() {
    return watchers.size();
  }

  int connections() {
    return owned.size();
  }

  List<String> pathsOf(Connection connection) {
    Owned its = owned.get(connection);
    return its == null ? List.of() : its.watches.stream().map(Watch::path).distinct().toList();
  }
}
