package dev.troupe.zookeeper.server;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.EventType;
import dev.troupe.zookeeper.protocol.Paths;
import dev.troupe.zookeeper.protocol.Refusal;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.WatchKind;
import dev.troupe.zookeeper.tree.Change;
import dev.troupe.zookeeper.tree.DataTree;
import dev.troupe.zookeeper.tree.Znode;
import java.util.List;
import java.util.function.Consumer;

/**
 * Answers one connection's requests about its watches.
 *
 * @param missed takes the changes that the client has missed while it was away
 */
record WatchRules(DataTree tree, Watches watches, Connection connection, Consumer<Change> missed) {

  Response answer(Request.Watching request) {
    try {
      if (request instanceof Request.AddWatch add) {
        Paths.check(add.path());
        watches.add(
            connection, add.recursive() ? WatchKind.RECURSIVE : WatchKind.PERSISTENT, add.path());
        return new Response.Count(0); // the client reads an error code of 0
      } else if (request instanceof Request.CheckWatches check) {
        check(check);
      } else {
        setAgain((Request.SetWatches) request);
      }
      return Response.Done.OK;
    } catch (Refusal refusal) {
      return refusal.response();
    }
  }

  private void check(Request.CheckWatches check) throws Refusal {
    Refusal.unless(
        check.kinds().stream().anyMatch(kind -> watches.has(connection, kind, check.path())),
        ErrorCode.NO_WATCHER);
    if (check.remove()) {
      check.kinds().forEach(kind -> watches.remove(connection, kind, check.path()));
    }
  }

  private void setAgain(Request.SetWatches set) throws Refusal {
    for (String path : valid(set.data())) {
      Znode node = tree.find(path);
      boolean changed = node == null || node.content().mzxid() > set.zxid();
      fireOrSet(changed, WatchKind.DATA, EventType.DATA_CHANGED, path, node);
    }
    for (String path : valid(set.exist())) {
      Znode node = tree.find(path);
      fireOrSet(node != null, WatchKind.DATA, EventType.CREATED, path, node);
    }
    for (String path : valid(set.children())) {
      Znode node = tree.find(path);
      boolean changed = node == null || node.history().zxid() > set.zxid();
      fireOrSet(changed, WatchKind.CHILDREN, EventType.CHILDREN_CHANGED, path, node);
    }
    for (String path : valid(set.persistent())) {
      watches.add(connection, WatchKind.PERSISTENT, path);
    }
    for (String path : valid(set.recursive())) {
      watches.add(connection, WatchKind.RECURSIVE, path);
    }
  }

  private void fireOrSet(boolean fires, WatchKind kind, EventType type, String path, Znode node)
      throws Refusal {
    if (!fires) {
      watches.add(connection, kind, path);
    } else if (node == null) {
      missed.accept(new Change(EventType.DELETED, path, Acl.OPEN));
    } else {
      missed.accept(new Change(type, path, node.acl()));
    }
  }

  private static List<String> valid(List<String> paths) throws Refusal {
    Refusal.unless(paths.stream().allMatch(Paths::isValid), ErrorCode.BAD_ARGUMENTS);
    return paths;
  }
}
