package dev.troupe.zookeeper.tree;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Refusal;
import java.util.List;
import java.util.Map;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * One version of all znodes. It is immutable, so a server reads it without a lock, a multi that
 * fails is simply dropped, and a snapshot is written while the next versions are made.
 *
 * @param zxid the number of the transaction that made this version
 * @param ephemerals the paths that each session owns
 * @param deadlines containers and znodes with a TTL that have no children, the earliest first
 */
public record DataTree(
    long zxid,
    Znode root,
    PSortedMap<Long, PSortedSet<String>> ephemerals,
    PSortedSet<Deadline> deadlines) {

  public record Deadline(long time, String path) implements Comparable<Deadline> {
    @Override
    public int compareTo(Deadline other) {
      return time != other.time ? Long.compare(time, other.time) : path.compareTo(other.path);
    }
  }

  public interface Visitor<E extends Exception> {
    void visit(String path, Znode node) throws E;
  }

  /** The tree of a new group: the root, and the znodes that ZooKeeper's tools expect. */
  public static final DataTree INITIAL =
      of(0, system(Acl.OPEN))
          .attach(Paths.SYSTEM, system(Acl.OPEN))
          .attach(Paths.QUOTA, system(Acl.OPEN))
          .attach(Paths.CONFIG, system(List.of(new Acl(Acl.READ, Id.ANYONE))));

  private static Znode system(List<Acl> acl) {
    return Znode.fresh(new byte[0], acl, Lifetime.Persistent.INSTANCE, 0, 0);
  }

  /** A tree of a root without children. */
  public static DataTree of(long zxid, Znode root) {
    return new DataTree(zxid, root, TreePMap.empty(), TreePSet.empty());
  }

  public DataTree at(long newZxid) {
    return new DataTree(newZxid, root, ephemerals, deadlines);
  }

  /** The znode at a valid path, or null. */
  public Znode find(String path) {
    Znode node = root;
    for (int from = 1; node != null && from < path.length(); ) {
      int end = endOfName(path, from);
      node = node.children().get(path.substring(from, end));
      from = end + 1;
    }
    return node;
  }

  Znode get(String path) throws Refusal {
    Paths.check(path);
    Znode node = find(path);
    Refusal.unless(node != null, ErrorCode.NO_NODE);
    return node;
  }

  private static int endOfName(String path, int from) {
    int slash = path.indexOf('/', from);
    return slash < 0 ? path.length() : slash;
  }

  public PSortedSet<String> ephemeralsOf(long session) {
    PSortedSet<String> paths = ephemerals.get(session);
    return paths == null ? TreePSet.empty() : paths;
  }

  /** With a new leaf, which its parent counts. */
  DataTree create(String path, Znode leaf, long time) {
    Znode parent = find(Paths.parent(path));
    Znode.History history = new Znode.History(parent.history().created() + 1, zxid, time);
    return replace(Paths.parent(path), parent, parent.plus(path, leaf).with(history))
        .indexed(path, null, leaf);
  }

  /** With a stored leaf, which its parent has counted already. */
  public DataTree attach(String path, Znode leaf) {
    Znode parent = find(Paths.parent(path));
    return replace(Paths.parent(path), parent, parent.plus(path, leaf)).indexed(path, null, leaf);
  }

  /** Without a leaf. */
  DataTree delete(String path, Znode leaf, long time) {
    Znode parent = find(Paths.parent(path));
    Znode.History history = new Znode.History(parent.history().created(), zxid, time);
    return replace(Paths.parent(path), parent, parent.minus(path).with(history))
        .indexed(path, leaf, null);
  }

  /** With another version of a znode. */
  DataTree replace(String path, Znode old, Znode now) {
    return new DataTree(zxid, copyWay(root, path, 1, now), ephemerals, deadlines)
        .indexed(path, old, now);
  }

  private static Znode copyWay(Znode node, String path, int from, Znode last) {
    if (from >= path.length()) {
      return last;
    }
    int end = endOfName(path, from);
    String name = path.substring(from, end);
    Znode child = node.children().get(name);
    return node.replacing(name, child, copyWay(child, path, end + 1, last));
  }

  /** Brings both indexes up to date; null stands for no znode. */
  private DataTree indexed(String path, Znode old, Znode now) {
    PSortedSet<Deadline> times = deadlines;
    if (old != null && old.due() != Lifetime.NEVER) {
      times = times.minus(new Deadline(old.due(), path));
    }
    if (now != null && now.due() != Lifetime.NEVER) {
      times = times.plus(new Deadline(now.due(), path));
    }
    PSortedMap<Long, PSortedSet<String>> owned = ephemerals;
    if (old == null && now.owner() != 0) {
      owned = owned.plus(now.owner(), ephemeralsOf(now.owner()).plus(path));
    } else if (now == null && old.owner() != 0) {
      PSortedSet<String> left = ephemeralsOf(old.owner()).minus(path);
      owned = left.isEmpty() ? owned.minus(old.owner()) : owned.plus(old.owner(), left);
    }
    return new DataTree(zxid, root, owned, times);
  }

  /** Visits each znode before its children. */
  public <E extends Exception> void walk(Visitor<E> visitor) throws E {
    walk(Paths.ROOT, root, visitor);
  }

  private static <E extends Exception> void walk(String path, Znode node, Visitor<E> visitor)
      throws E {
    visitor.visit(path, node);
    for (Map.Entry<String, Znode> child : node.children().entrySet()) {
      walk(Paths.child(path, child.getKey()), child.getValue(), visitor);
    }
  }

  /** A tree may have millions of znodes. */
  @Override
  public String toString() {
    return "DataTree[zxid=" + zxid + ", znodes=" + root.totals().count() + "]";
  }
}
