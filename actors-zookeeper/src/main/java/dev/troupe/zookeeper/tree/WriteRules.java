package dev.troupe.zookeeper.tree;

import static dev.troupe.zookeeper.protocol.Refusal.unless;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Refusal;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What a write does to the tree (§2.2). The checks come in the order that clients expect. */
public final class WriteRules {

  /**
   * What a write has come to.
   *
   * @param transaction null if it was refused, and has changed nothing
   */
  public record Outcome(Response response, Transaction transaction) {}

  private final Transaction transaction;
  private final long session;
  private final List<Id> ids;
  private final Limits limits;

  private WriteRules(Transaction transaction, long session, List<Id> ids, Limits limits) {
    this.transaction = transaction;
    this.session = session;
    this.ids = ids;
    this.limits = limits;
  }

  public static Outcome apply(DataTree tree, long time, ZooKeeperEvent.Written event) {
    Transaction transaction = Transaction.after(tree, time);
    WriteRules rules = new WriteRules(transaction, event.session(), event.ids(), event.limits());
    if (event.write() instanceof Request.Multi multi) {
      return rules.multi(multi.operations());
    }
    try {
      return new Outcome(rules.one(event.write()), transaction);
    } catch (Refusal refusal) {
      return new Outcome(refusal.response(), null);
    }
  }

  private Outcome multi(List<Request.Write> operations) {
    List<Response> results = new ArrayList<>(operations.size());
    try {
      for (Request.Write operation : operations) {
        results.add(one(operation));
      }
      return new Outcome(new Response.Results(results), transaction);
    } catch (Refusal refusal) {
      results.replaceAll(undone -> new Response.Failed(ErrorCode.OK));
      results.add(refusal.response());
      while (results.size() < operations.size()) {
        results.add(new Response.Failed(ErrorCode.RUNTIME_INCONSISTENCY));
      }
      return new Outcome(new Response.Results(results), null);
    }
  }

  private Response one(Request.Write write) throws Refusal {
    long before = heapBytes();
    Response response = dispatch(write);
    // A full tree still takes all that does not make it larger.
    unless(heapBytes() <= Math.max(before, limits.treeBytes()), ErrorCode.QUOTA_EXCEEDED);
    return response;
  }

  private long heapBytes() {
    return transaction.tree().root().totals().heapBytes();
  }

  private Response dispatch(Request.Write write) throws Refusal {
    if (write instanceof Request.SetData set) {
      return setData(set);
    } else if (write instanceof Request.Create create) {
      return create(create);
    } else if (write instanceof Request.Delete delete) {
      return delete(delete);
    } else if (write instanceof Request.SetAcl set) {
      return setAcl(set);
    } else if (write instanceof Request.Check check) {
      requireVersion(permitted(check.path(), Acl.READ).content().version(), check.version());
      return Response.Done.CHECKED;
    }
    throw new Refusal(ErrorCode.BAD_ARGUMENTS);
  }

  private Response create(Request.Create create) throws Refusal {
    Lifetime lifetime = lifetime(create);
    String path = create.mode().isSequential() ? create.path() + "0" : create.path();
    Paths.check(path);
    List<Acl> acl = AclRules.resolve(create.acl(), ids);
    Znode parent = permitted(Paths.parent(path), Acl.CREATE);
    if (create.mode().isSequential()) {
      path = create.path() + String.format(Locale.ROOT, "%010d", parent.history().created());
    }
    unless(transaction.tree().find(path) == null, ErrorCode.NODE_EXISTS);
    unless(parent.owner() == 0, ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
    long zxid = transaction.tree().zxid();
    Znode leaf = Znode.fresh(create.data(), acl, lifetime, zxid, transaction.time());
    transaction.create(path, leaf);
    transaction.checkQuotas(path, true, leaf.content().length() > 0);
    return create.withStat() ? new Response.Created(path, leaf.stat()) : new Response.Name(path);
  }

  private Lifetime lifetime(Request.Create create) throws Refusal {
    Lifetime lifetime =
        switch (create.mode()) {
          case PERSISTENT, PERSISTENT_SEQUENTIAL -> Lifetime.Persistent.INSTANCE;
          case EPHEMERAL, EPHEMERAL_SEQUENTIAL -> new Lifetime.Ephemeral(session);
          case CONTAINER ->
              new Lifetime.Container(limits.containerGrace(), limits.containerUnused());
          case TTL, TTL_SEQUENTIAL -> new Lifetime.Ttl(create.ttl());
        };
    boolean inRange = create.ttl() > 0 && create.ttl() <= Lifetime.Ttl.MAX;
    unless(lifetime instanceof Lifetime.Ttl ? inRange : create.ttl() < 0, ErrorCode.BAD_ARGUMENTS);
    return lifetime;
  }

  private Response delete(Request.Delete delete) throws Refusal {
    Paths.check(delete.path());
    unless(!Paths.isFixed(delete.path()), ErrorCode.BAD_ARGUMENTS);
    permitted(Paths.parent(delete.path()), Acl.DELETE);
    Znode node = transaction.tree().get(delete.path());
    requireVersion(node.content().version(), delete.version());
    unless(node.children().isEmpty(), ErrorCode.NOT_EMPTY);
    transaction.delete(delete.path());
    return Response.Done.DELETED;
  }

  private Response setData(Request.SetData set) throws Refusal {
    Znode old = permitted(set.path(), Acl.WRITE);
    requireVersion(old.content().version(), set.version());
    Znode now = transaction.setData(set.path(), old, set.data());
    transaction.checkQuotas(set.path(), false, now.content().length() > old.content().length());
    return new Response.Status(now.stat());
  }

  private Response setAcl(Request.SetAcl set) throws Refusal {
    List<Acl> acl = AclRules.resolve(set.acl(), ids);
    Znode old = permitted(set.path(), Acl.ADMIN);
    requireVersion(old.content().aversion(), set.version());
    return new Response.Status(transaction.setAcl(set.path(), old, acl).stat());
  }

  private Znode permitted(String path, int permission) throws Refusal {
    Znode node = transaction.tree().get(path);
    AclRules.require(node.acl(), permission, ids);
    return node;
  }

  private static void requireVersion(int has, int expected) throws Refusal {
    unless(expected == Request.ANY_VERSION || expected == has, ErrorCode.BAD_VERSION);
  }
}
