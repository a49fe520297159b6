package dev.troupe.zookeeper.tree;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Stat;
import java.util.List;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * A znode with all below it (§2.1). It is immutable: a change makes new znodes on the way from the
 * root, and shares the rest.
 *
 * @param nameBytes the length of the children's names on the wire
 * @param totals of this znode and all below it
 */
public record Znode(
    Content content,
    History history,
    PSortedMap<String, Znode> children,
    long nameBytes,
    Totals totals) {

  /** A znode's own part. */
  public record Content(
      byte[] data,
      List<Acl> acl,
      Lifetime lifetime,
      long czxid,
      long ctime,
      long mzxid,
      long mtime,
      int version,
      int aversion) {

    Content withData(byte[] newData, long zxid, long time) {
      return new Content(newData, acl, lifetime, czxid, ctime, zxid, time, next(version), aversion);
    }

    Content withAcl(List<Acl> newAcl) {
      return new Content(
          data, newAcl, lifetime, czxid, ctime, mzxid, mtime, version, next(aversion));
    }

    /** A version that runs over skips the number that means "any". */
    private static int next(int version) {
      return version + 1 == Request.ANY_VERSION ? 0 : version + 1;
    }

    int length() {
      return data == null ? 0 : data.length;
    }
  }

  /**
   * What has happened to the list of children.
   *
   * @param created how many were ever made; the number of the next sequential one
   * @param zxid of the last change
   * @param time of the last change
   */
  public record History(int created, long zxid, long time) {}

  /**
   * Sums over a subtree.
   *
   * @param heapBytes an estimate that is the same on all members
   */
  public record Totals(long count, long dataBytes, long heapBytes) {
    private static final int ZNODE_BYTES = 320;
    private static final int ACL_ENTRY_BYTES = 160;

    /** An entry in the tree's index of ephemerals or of deadlines, without its path. */
    private static final int INDEX_BYTES = 128;

    static Totals of(Content content) {
      long heap = ZNODE_BYTES + (long) content.length();
      if (!content.acl().equals(Acl.OPEN)) {
        for (Acl entry : content.acl()) {
          heap += ACL_ENTRY_BYTES + (long) entry.id().id().length();
        }
      }
      if (!(content.lifetime() instanceof Lifetime.Persistent)) {
        heap += INDEX_BYTES;
      }
      return new Totals(1, content.length(), heap);
    }

    Totals replacing(Totals old, Totals now, long moreHeap) {
      return new Totals(
          count - old.count + now.count,
          dataBytes - old.dataBytes + now.dataBytes,
          heapBytes - old.heapBytes + now.heapBytes + moreHeap);
    }
  }

  private static final Totals NOTHING = new Totals(0, 0, 0);
  private static final PSortedMap<String, Znode> NO_CHILDREN = TreePMap.empty();

  public static Znode leaf(Content content, History history) {
    return new Znode(content, history, NO_CHILDREN, 0, Totals.of(content));
  }

  static Znode fresh(byte[] data, List<Acl> acl, Lifetime lifetime, long zxid, long time) {
    Content content = new Content(data, acl, lifetime, zxid, time, zxid, time, 0, 0);
    return leaf(content, new History(0, zxid, time));
  }

  Znode with(Content changed) {
    Totals sums = totals.replacing(Totals.of(content), Totals.of(changed), 0);
    return new Znode(changed, history, children, nameBytes, sums);
  }

  Znode with(History changed) {
    return new Znode(content, changed, children, nameBytes, totals);
  }

  /** With another version of a child that it has. */
  Znode replacing(String name, Znode old, Znode child) {
    Totals sums = totals.replacing(old.totals, child.totals, 0);
    return new Znode(content, history, children.plus(name, child), nameBytes, sums);
  }

  /** With a new child. Its whole path counts as heap, because indexes and snapshots hold that. */
  Znode plus(String path, Znode child) {
    String name = Paths.name(path);
    Totals sums = totals.replacing(NOTHING, child.totals, path.length());
    return new Znode(
        content, history, children.plus(name, child), nameBytes + Paths.wireBytes(name), sums);
  }

  Znode minus(String path) {
    String name = Paths.name(path);
    Totals sums = totals.replacing(children.get(name).totals, NOTHING, -path.length());
    return new Znode(
        content, history, children.minus(name), nameBytes - Paths.wireBytes(name), sums);
  }

  public List<Acl> acl() {
    return content.acl();
  }

  /** The session that it ends with, or 0. */
  public long owner() {
    return content.lifetime() instanceof Lifetime.Ephemeral of ? of.session() : 0;
  }

  long due() {
    return children.isEmpty() ? content.lifetime().due(this) : Lifetime.NEVER;
  }

  public Stat stat() {
    int deleted = history.created() - children.size();
    return new Stat(
        content.czxid(),
        content.mzxid(),
        content.ctime(),
        content.mtime(),
        content.version(),
        history.created() + deleted,
        content.aversion(),
        owner(),
        content.length(),
        children.size(),
        history.zxid());
  }
}
