package dev.troupe.zookeeper;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.ErrorCode;
import dev.troupe.zookeeper.protocol.EventType;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Request.CreateMode;
import dev.troupe.zookeeper.protocol.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What the tree must be at one zxid: a flat map of paths, which shares no rule with the service. It
 * leaves out {@code /zookeeper}, and all of its znodes are open to everybody.
 */
final class TreeModel {
  private static final String ROOT = "/";

  final long zxid;
  final SortedMap<String, ModelNode> nodes;

  /** What has made this version of the one before. */
  final List<Response.Event> events = new ArrayList<>();

  private final long time;

  /** The empty tree. */
  TreeModel() {
    this(0, 0, new TreeMap<>());
    Request.Create root =
        new Request.Create(ROOT, new byte[0], Acl.OPEN, CreateMode.PERSISTENT, -1, false);
    nodes.put(ROOT, new ModelNode(root, 0, 0, 0));
  }

  private TreeModel(long zxid, long time, SortedMap<String, ModelNode> nodes) {
    this.zxid = zxid;
    this.time = time;
    this.nodes = nodes;
  }

  /** A copy to make the next version of. */
  TreeModel next(long nextZxid, long logTime) {
    return new TreeModel(nextZxid, logTime, new TreeMap<>(nodes));
  }

  /** Whether a write with this response has failed, so that its version is to be dropped. */
  static boolean isRefusal(Response response) {
    return response instanceof Response.Failed
        || (response instanceof Response.Results all
            && all.results().get(0) instanceof Response.Failed);
  }

  Response write(long session, Request.Write write) {
    if (write instanceof Request.Multi multi) {
      return multi(session, multi.operations());
    } else if (write instanceof Request.Create create) {
      return create(session, create);
    } else if (write instanceof Request.Delete delete) {
      return at(delete.path(), delete.version(), false, () -> delete(delete.path()));
    } else if (write instanceof Request.SetData set) {
      return at(set.path(), set.version(), false, () -> setData(set));
    } else if (write instanceof Request.SetAcl set) {
      return at(set.path(), set.version(), true, () -> setAcl(set.path()));
    } else if (write instanceof Request.Check check) {
      return at(check.path(), check.version(), false, () -> Response.Done.CHECKED);
    }
    end(session);
    return Response.Done.OK;
  }

  private Response multi(long session, List<Request.Write> operations) {
    List<Response> results = new ArrayList<>();
    boolean failed = false;
    for (Request.Write operation : operations) {
      Response result =
          failed ? new Response.Failed(ErrorCode.RUNTIME_INCONSISTENCY) : write(session, operation);
      if (!failed && result instanceof Response.Failed) {
        failed = true;
        results.replaceAll(undone -> new Response.Failed(ErrorCode.OK));
      }
      results.add(result);
    }
    return new Response.Results(results);
  }

  private Response at(String path, int version, boolean ofAcl, Supplier<Response> action) {
    ModelNode node = nodes.get(path);
    if (node == null) {
      return new Response.Failed(ErrorCode.NO_NODE);
    }
    boolean fits = version == -1 || version == (ofAcl ? node.aversion : node.version);
    return fits ? action.get() : new Response.Failed(ErrorCode.BAD_VERSION);
  }

  private Response create(long session, Request.Create create) {
    ModelNode parent = nodes.get(parentOf(create.path()));
    if (parent == null) {
      return new Response.Failed(ErrorCode.NO_NODE);
    }
    String path = create.path();
    if (create.mode().name().endsWith("SEQUENTIAL")) {
      path += String.format(Locale.ROOT, "%010d", parent.childrenMade);
    }
    if (nodes.containsKey(path)) {
      return new Response.Failed(ErrorCode.NODE_EXISTS);
    } else if (parent.owner != 0) {
      return new Response.Failed(ErrorCode.NO_CHILDREN_FOR_EPHEMERALS);
    }
    long owner = create.mode().name().startsWith("EPHEMERAL") ? session : 0;
    ModelNode node = new ModelNode(create, owner, zxid, time);
    nodes.put(path, node);
    events.add(new Response.Event(EventType.CREATED, path));
    countChild(parentOf(path), 1).childrenMade++;
    return create.withStat() ? new Response.Created(path, node.stat()) : new Response.Name(path);
  }

  Response delete(String path) {
    if (nodes.get(path).children > 0) {
      return new Response.Failed(ErrorCode.NOT_EMPTY);
    }
    nodes.remove(path);
    events.add(new Response.Event(EventType.DELETED, path));
    countChild(parentOf(path), -1);
    return Response.Done.DELETED;
  }

  private ModelNode countChild(String path, int more) {
    ModelNode parent = edit(path);
    parent.children += more;
    parent.cversion++;
    parent.pzxid = zxid;
    parent.ptime = time;
    events.add(new Response.Event(EventType.CHILDREN_CHANGED, path));
    return parent;
  }

  private Response setData(Request.SetData set) {
    ModelNode node = edit(set.path());
    node.data = set.data();
    node.version++;
    node.mzxid = zxid;
    node.mtime = time;
    events.add(new Response.Event(EventType.DATA_CHANGED, set.path()));
    return new Response.Status(node.stat());
  }

  private Response setAcl(String path) {
    ModelNode node = edit(path);
    node.aversion++;
    return new Response.Status(node.stat());
  }

  private ModelNode edit(String path) {
    return nodes.compute(path, (same, node) -> node.copy());
  }

  /** Removes a session's ephemerals. */
  void end(long session) {
    ephemeralsOf(session).forEach(this::delete);
  }

  List<String> ephemeralsOf(long session) {
    return nodes.keySet().stream().filter(path -> nodes.get(path).owner == session).toList();
  }

  Response read(long session, Request.Read read) {
    if (read instanceof Request.GetData get) {
      return ofNode(get.path(), node -> new Response.Data(node.data, node.stat()));
    } else if (read instanceof Request.Exists exists) {
      return ofNode(exists.path(), node -> new Response.Status(node.stat()));
    } else if (read instanceof Request.GetChildren get) {
      return ofNode(get.path(), node -> names(childrenOf(get.path()), get.withStat(), node));
    } else if (read instanceof Request.GetAllChildrenNumber get) {
      return ofNode(get.path(), node -> new Response.Count(below(get.path()).size()));
    } else if (read instanceof Request.GetEphemerals get) {
      List<String> owned = ephemeralsOf(session);
      return names(owned.stream().filter(p -> p.startsWith(get.prefix())).toList(), false, null);
    } else if (read instanceof Request.MultiRead multi) {
      return new Response.Results(multi.operations().stream().map(r -> read(session, r)).toList());
    }
    return new Response.Name(((Request.Sync) read).path());
  }

  private Response ofNode(String path, Function<ModelNode, Response> answer) {
    ModelNode node = nodes.get(path);
    return node == null ? new Response.Failed(ErrorCode.NO_NODE) : answer.apply(node);
  }

  private static Response names(List<String> names, boolean withStat, ModelNode node) {
    return new Response.Names(names, withStat ? node.stat() : null, 0);
  }

  private List<String> childrenOf(String path) {
    return below(path).stream().filter(rest -> !rest.contains("/")).toList();
  }

  private List<String> below(String path) {
    return nodes.keySet().stream()
        .filter(other -> other.startsWith(path + "/"))
        .map(other -> other.substring(path.length() + 1))
        .toList();
  }

  private static String parentOf(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  /** The log time at which the next container or znode with a TTL goes, or the greatest long. */
  long nextDue() {
    long next = Long.MAX_VALUE;
    for (ModelNode node : nodes.values()) {
      next = Math.min(next, node.due());
    }
    return next;
  }
}
