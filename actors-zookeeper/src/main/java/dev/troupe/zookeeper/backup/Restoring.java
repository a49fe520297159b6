package dev.troupe.zookeeper.backup;

import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Limits;
import dev.troupe.zookeeper.tree.AclRules;
import dev.troupe.zookeeper.tree.DataTree;
import dev.troupe.zookeeper.tree.Lifetime;
import dev.troupe.zookeeper.tree.Transaction;
import dev.troupe.zookeeper.tree.Znode;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * The pieces of a {@link Backup} that the log has brought so far, and the rule that restores them.
 * A restore adds znodes and replaces none.
 *
 * @param deadline the log time at which the pieces are dropped, because their sender seems dead
 */
public record Restoring(long id, long deadline, PVector<byte[]> pieces) {
  public static final Restoring NOTHING = new Restoring(0, Lifetime.NEVER, TreePVector.empty());
  public static final int PIECE_BYTES = 512 << 10;

  private static final long TIMEOUT_MILLIS = 60_000;
  private static final long MAX_ZXID = 1L << 62;

  public Restoring plus(ZooKeeperEvent.Restored piece, long time) throws IOException {
    Restoring before = piece.number() == 0 ? NOTHING : this;
    require(
        piece.number() == 0 || (piece.restore() == id && piece.number() == pieces.size()),
        "another restore has begun, or this one has paused for a minute");
    require((long) piece.number() * PIECE_BYTES <= piece.limits().treeBytes(), tooLarge());
    return new Restoring(piece.restore(), time + TIMEOUT_MILLIS, before.pieces.plus(piece.bytes()));
  }

  /**
   * One transaction that makes all znodes. Its zxid is above all of the backup's, so that fencing
   * tokens go on rising.
   */
  public Transaction into(DataTree tree, long time, Limits limits, boolean withRoot)
      throws IOException {
    long highest = Backup.read(bytes(), (path, leaf) -> {});
    require(highest < MAX_ZXID, "the backup's zxid is out of range");
    Transaction whole = new Transaction(tree, Math.max(highest, tree.zxid()) + 1, time);
    Set<String> made = new HashSet<>();
    Backup.read(
        bytes(),
        (path, leaf) -> {
          if (withRoot && path.equals("/")) {
            takeRoot(whole, leaf);
          }
          add(whole, made, path, leaf);
        });
    require(whole.tree().root().totals().heapBytes() <= limits.treeBytes(), tooLarge());
    return whole;
  }

  /** A new cluster's root would let everybody create and delete the top znodes. */
  private static void takeRoot(Transaction whole, Znode saved) throws IOException {
    requireValidAcl("/", saved);
    Znode root = whole.tree().root();
    if (root.content().aversion() == 0 && saved.content().aversion() != 0) {
      root = whole.setAcl("/", root, saved.acl());
    }
    if (root.content().version() == 0 && saved.content().version() != 0) {
      whole.setData("/", root, saved.content().data());
    }
  }

  private static void requireValidAcl(String path, Znode leaf) throws IOException {
    require(
        !leaf.acl().isEmpty() && leaf.acl().stream().allMatch(one -> AclRules.isValid(one.id())),
        "the ACL of " + path + " has a scheme other than world, digest, ip and x509");
  }

  private static void add(Transaction whole, Set<String> made, String path, Znode leaf)
      throws IOException {
    require(Paths.isValid(path), "the backup has the invalid path " + path);
    require(leaf.owner() == 0, "the backup has the ephemeral " + path);
    if (Paths.isFixed(path)) {
      whole.countChildren(path, leaf.history().created());
      return;
    }
    String above = Paths.parent(path);
    Znode parent = whole.tree().find(above);
    require(parent != null && parent.owner() == 0, "the parent of " + path + " is missing");
    require(whole.tree().find(path) == null, path + " exists already");
    requireValidAcl(path, leaf);
    if (made.contains(above)) {
      whole.attach(path, restamped(leaf, whole));
    } else {
      whole.create(path, restamped(leaf, whole));
    }
    made.add(path);
  }

  /** A client that sets its watches again must find the znode newer than all that it has seen. */
  private static Znode restamped(Znode leaf, Transaction whole) {
    long zxid = whole.tree().zxid();
    Znode.Content old = leaf.content();
    return Znode.leaf(
        new Znode.Content(
            old.data(),
            old.acl(),
            old.lifetime(),
            old.czxid(),
            old.ctime(),
            zxid,
            old.mtime(),
            old.version(),
            old.aversion()),
        new Znode.History(leaf.history().created(), zxid, whole.time()));
  }

  private InputStream bytes() {
    return new BufferedInputStream(
        new SequenceInputStream(
            Collections.enumeration(pieces.stream().map(ByteArrayInputStream::new).toList())));
  }

  private static String tooLarge() {
    return "the tree would exceed troupe.zookeeper.max-tree-bytes";
  }

  private static void require(boolean holds, String otherwise) throws IOException {
    if (!holds) {
      throw new IOException(otherwise);
    }
  }
}
