package dev.troupe.zookeeper.tree;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.EventType;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Refusal;
import java.util.ArrayList;
import java.util.List;

/** The next version of the tree while it is being made (§4.1). All its changes have one zxid. */
public final class Transaction {
  private final long time;
  private final List<Change> changes = new ArrayList<>(2);
  private DataTree tree;
  private String overQuota;

  public Transaction(DataTree before, long zxid, long time) {
    this.tree = before.at(zxid);
    this.time = time;
  }

  public static Transaction after(DataTree before, long time) {
    return new Transaction(before, before.zxid() + 1, time);
  }

  public DataTree tree() {
    return tree;
  }

  public long time() {
    return time;
  }

  public List<Change> changes() {
    return changes;
  }

  /** The path of a soft quota that it exceeds, or null. */
  public String overQuota() {
    return overQuota;
  }

  public void create(String path, Znode leaf) {
    tree = tree.create(path, leaf, time);
    changes.add(new Change(EventType.CREATED, path, leaf.acl()));
    childrenChanged(Paths.parent(path));
  }

  /** Adds a stored znode below one that this transaction has made. */
  public void attach(String path, Znode leaf) {
    tree = tree.attach(path, leaf);
    changes.add(new Change(EventType.CREATED, path, leaf.acl()));
  }

  /** Lets a znode's sequential children go on from this number, if that is a step forward. */
  public void countChildren(String path, int created) {
    Znode old = tree.find(path);
    if (created > old.history().created()) {
      tree = tree.replace(path, old, old.with(new Znode.History(created, tree.zxid(), time)));
    }
  }

  public void delete(String path) {
    Znode leaf = tree.find(path);
    tree = tree.delete(path, leaf, time);
    changes.add(new Change(EventType.DELETED, path, leaf.acl()));
    childrenChanged(Paths.parent(path));
  }

  private void childrenChanged(String parent) {
    changes.add(new Change(EventType.CHILDREN_CHANGED, parent, tree.find(parent).acl()));
  }

  public Znode setData(String path, Znode old, byte[] data) {
    Znode now = old.with(old.content().withData(data, tree.zxid(), time));
    tree = tree.replace(path, old, now);
    changes.add(new Change(EventType.DATA_CHANGED, path, now.acl()));
    return now;
  }

  public Znode setAcl(String path, Znode old, List<Acl> acl) {
    Znode now = old.with(old.content().withAcl(acl));
    tree = tree.replace(path, old, now);
    return now;
  }

  void checkQuotas(String path, boolean counted, boolean longer) throws Refusal {
    String soft = QuotaRules.check(tree, path, counted, longer);
    overQuota = soft == null ? overQuota : soft;
  }
}
