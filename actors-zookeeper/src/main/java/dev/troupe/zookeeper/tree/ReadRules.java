package dev.troupe.zookeeper.tree;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.Id;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Refusal;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.Stat;
import dev.troupe.zookeeper.protocol.WatchKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers one connection's reads from one version of the tree (§4.4).
 *
 * @param maxReplyBytes the port could send a longer reply, but its client may not take it
 */
public record ReadRules(
    DataTree tree, long session, List<Id> ids, int maxReplyBytes, Watcher watcher) {

  /** Takes the watches that reads leave. */
  public interface Watcher {
    void watch(WatchKind kind, String path) throws Refusal;
  }

  public Response answer(Request.Read read) {
    try {
      Response response = dispatch(read);
      boolean fits = Reply.HEADER_BYTES + response.bytes() <= maxReplyBytes;
      return fits ? response : new Response.Failed(ErrorCode.MARSHALLING_ERROR);
    } catch (Refusal refusal) {
      return refusal.response();
    }
  }

  private Response dispatch(Request.Read read) throws Refusal {
    if (read instanceof Request.GetData get) {
      Znode node = readable(get.path(), Acl.READ);
      watchIf(get.watch(), WatchKind.DATA, get.path());
      return new Response.Data(node.content().data(), node.stat());
    } else if (read instanceof Request.Exists exists) {
      return exists(exists);
    } else if (read instanceof Request.GetChildren get) {
      return children(get);
    } else if (read instanceof Request.Sync sync) {
      return new Response.Name(sync.path());
    } else if (read instanceof Request.GetAcl get) {
      Znode node = readable(get.path(), Acl.READ | Acl.ADMIN);
      boolean admin = AclRules.allows(node.acl(), Acl.ADMIN, ids);
      return new Response.Acls(AclRules.shown(node.acl(), admin), node.stat());
    } else if (read instanceof Request.GetAllChildrenNumber get) {
      return new Response.Count((int) readable(get.path(), Acl.READ).totals().count() - 1);
    } else if (read instanceof Request.GetEphemerals get) {
      return ephemerals(get.prefix());
    }
    return new Response.Results(
        ((Request.MultiRead) read).operations().stream().map(this::answer).toList());
  }

  /** The only read that leaves a watch on a znode that is not there. */
  private Response exists(Request.Exists exists) throws Refusal {
    Paths.check(exists.path());
    Znode node = tree.find(exists.path());
    if (node != null) {
      AclRules.require(node.acl(), Acl.READ, ids);
    }
    watchIf(exists.watch(), WatchKind.DATA, exists.path());
    return node == null
        ? new Response.Failed(ErrorCode.NO_NODE)
        : new Response.Status(QuotaRules.shown(tree, exists.path(), node).stat());
  }

  private Response children(Request.GetChildren get) throws Refusal {
    Znode node = readable(get.path(), Acl.READ);
    watchIf(get.watch(), WatchKind.CHILDREN, get.path());
    long bytes = Integer.BYTES + node.nameBytes() + (get.withStat() ? Stat.BYTES : 0);
    return new Response.Names(node.children().keySet(), get.withStat() ? node.stat() : null, bytes);
  }

  private Response ephemerals(String prefix) {
    List<String> paths = new ArrayList<>();
    long bytes = Integer.BYTES;
    for (String path : tree.ephemeralsOf(session)) {
      if (path.startsWith(prefix) || prefix.isBlank()) {
        paths.add(path);
        bytes += Paths.wireBytes(path);
      }
    }
    return new Response.Names(paths, null, bytes);
  }

  private Znode readable(String path, int anyOf) throws Refusal {
    Znode node = tree.get(path);
    AclRules.require(node.acl(), anyOf, ids);
    return QuotaRules.shown(tree, path, node);
  }

  private void watchIf(boolean asked, WatchKind kind, String path) throws Refusal {
    if (asked) {
      watcher.watch(kind, path);
    }
  }
}
