package dev.troupe.zookeeper;

import dev.troupe.zookeeper.protocol.EventType;
import dev.troupe.zookeeper.protocol.Reply;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.WatchKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps one client's watches as ZooKeeper's client does, and works out from the model which events
 * are due. Exactly those must come, each before any reply that shows its change.
 */
final class WatchJudge {
  /** The client's five lists. */
  private enum Kind {
    DATA,
    EXIST,
    CHILDREN,
    PERSISTENT,
    RECURSIVE
  }

  private record Watch(Kind kind, String path) {
    boolean firesOnce() {
      return kind != Kind.PERSISTENT && kind != Kind.RECURSIVE;
    }

    boolean sees(Response.Event event) {
      boolean here = event.path().equals(path);
      boolean ofChildren = event.type() == EventType.CHILDREN_CHANGED;
      return switch (kind) {
        case DATA, EXIST -> here && !ofChildren;
        case CHILDREN -> here && (ofChildren || event.type() == EventType.DELETED);
        case PERSISTENT -> here;
        case RECURSIVE ->
            !ofChildren && (here || path.equals("/") || event.path().startsWith(path + "/"));
      };
    }

    boolean isOneOf(List<WatchKind> kinds, String at) {
      Kind atTheServer = kind == Kind.EXIST ? Kind.DATA : kind;
      return path.equals(at) && kinds.contains(WatchKind.valueOf(atTheServer.name()));
    }
  }

  private record Due(long zxid, Response.Event event) {}

  private static final String NO_FALSE_EVENT = "no event without a change and a watch";
  private static final String NO_LATE_EVENT = "an event comes before all that shows its change";

  private final ZooKeeperWorld world;
  private final Timeline timeline;
  private final String client;

  /** What the client waits for, each with the zxid at which it was set. */
  private final Map<Watch, Long> held = new LinkedHashMap<>();

  /** What the member must have at the zxid {@link #judged}. */
  private final Set<Watch> armed = new LinkedHashSet<>();

  /** What the client is setting again; null once that is answered. */
  private Map<Watch, Long> restoring;

  private final List<Due> due = new ArrayList<>();
  private long judged;

  WatchJudge(ZooKeeperWorld world, Timeline timeline, String client) {
    this.world = world;
    this.timeline = timeline;
    this.client = client;
  }

  /** The first request of a new connection, if the client has watches. */
  Optional<Request> forNewConnection(long lastZxid) {
    armed.clear();
    due.clear();
    judged = lastZxid;
    restoring = held.isEmpty() ? null : new HashMap<>(held);
    return Optional.ofNullable(restoring)
        .map(
            some ->
                new Request.SetWatches(
                    lastZxid,
                    paths(Kind.DATA),
                    paths(Kind.EXIST),
                    paths(Kind.CHILDREN),
                    paths(Kind.PERSISTENT),
                    paths(Kind.RECURSIVE)));
  }

  private List<String> paths(Kind kind) {
    return held.keySet().stream().filter(watch -> watch.kind() == kind).map(Watch::path).toList();
  }

  void onEvent(Response.Event event, long zxid) {
    if (restoring != null) {
      onMissed(event);
    } else {
      advanceTo(zxid);
      world.require(
          due.remove(new Due(zxid, event)),
          NO_FALSE_EVENT,
          () -> client + " hears " + event + " of zxid " + zxid);
      requireAllUpTo(zxid - 1);
    }
    held.keySet().removeIf(watch -> watch.firesOnce() && watch.sees(event));
  }

  /** Each watch answers for one event at most. */
  private void onMissed(Response.Event event) {
    world.count(Reached.EVENTS_MISSED_WHILE_AWAY);
    for (Kind kind : List.of(Kind.DATA, Kind.EXIST, Kind.CHILDREN)) {
      Watch watch = new Watch(kind, event.path());
      if (restoring.containsKey(watch) && watch.sees(event)) {
        long since = restoring.remove(watch);
        world.require(
            wouldHaveFired(watch, since, timeline.newest().zxid),
            NO_FALSE_EVENT,
            () -> client + " hears " + event + ", but nothing has changed since zxid " + since);
        return;
      }
    }
    world.require(false, NO_FALSE_EVENT, () -> client + " hears " + event + " without a watch");
  }

  private boolean wouldHaveFired(Watch watch, long since, long upTo) {
    return timeline.between(since, upTo).stream()
        .anyMatch(version -> version.events.stream().anyMatch(watch::sees));
  }

  private void advanceTo(long zxid) {
    for (TreeModel version : timeline.between(judged, zxid)) {
      for (Response.Event event : version.events) {
        List<Watch> fired = armed.stream().filter(watch -> watch.sees(event)).toList();
        if (!fired.isEmpty()) {
          due.add(new Due(version.zxid, event));
          fired.stream().filter(Watch::firesOnce).forEach(armed::remove);
          world.count(
              switch (fired.get(0).kind()) {
                case PERSISTENT -> Reached.EVENTS_OF_PERSISTENT_WATCHES;
                case RECURSIVE -> Reached.EVENTS_OF_RECURSIVE_WATCHES;
                default -> Reached.EVENTS_OF_SINGLE_WATCHES;
              });
        }
      }
    }
    judged = Math.max(judged, zxid);
  }

  private void requireAllUpTo(long zxid) {
    world.require(
        due.isEmpty() || due.get(0).zxid() > zxid,
        NO_LATE_EVENT,
        () -> client + " has seen zxid " + judged + ", and not " + due.get(0));
  }

  void onReply(Request request, Reply reply) {
    long zxid = reply.zxid();
    advanceTo(zxid);
    requireAllUpTo(zxid);
    boolean ok = !(reply.response() instanceof Response.Failed);
    if (request instanceof Request.Exists exists && exists.watch()) {
      set(ok ? Kind.DATA : Kind.EXIST, exists.path(), zxid);
    } else if (request instanceof Request.GetData get && get.watch() && ok) {
      set(Kind.DATA, get.path(), zxid);
    } else if (request instanceof Request.GetChildren get && get.watch() && ok) {
      set(Kind.CHILDREN, get.path(), zxid);
    } else if (request instanceof Request.AddWatch add) {
      set(add.recursive() ? Kind.RECURSIVE : Kind.PERSISTENT, add.path(), zxid);
    } else if (request instanceof Request.CheckWatches check) {
      onChecked(check, ok);
    } else if (request instanceof Request.SetWatches) {
      onSetAgain(zxid);
    }
  }

  private void set(Kind kind, String path, long zxid) {
    held.putIfAbsent(new Watch(kind, path), zxid);
    armed.add(new Watch(kind, path));
  }

  private void onChecked(Request.CheckWatches check, boolean found) {
    List<Watch> meant =
        armed.stream().filter(watch -> watch.isOneOf(check.kinds(), check.path())).toList();
    world.require(
        found != meant.isEmpty(),
        "a member has the watches that were set and have not fired",
        () -> client + " has " + meant + ", but " + check + (found ? " succeeds" : " fails"));
    if (check.remove()) {
      world.countIf(found, Reached.WATCHES_REMOVED);
      meant.forEach(armed::remove);
      meant.forEach(held::remove);
    }
  }

  /** As in ZooKeeper, a znode that came and went while its watcher was away leaves no trace. */
  private void onSetAgain(long zxid) {
    restoring = null;
    held.forEach(
        (watch, since) -> {
          boolean traceless =
              watch.kind() == Kind.EXIST && !timeline.at(zxid).nodes.containsKey(watch.path());
          world.require(
              !watch.firesOnce() || traceless || !wouldHaveFired(watch, since, zxid),
              "a watch fires for a change that was missed while away",
              () -> client + " has " + watch + " of zxid " + since + " at zxid " + zxid);
          world.count(Reached.WATCHES_SET_AGAIN);
        });
    held.replaceAll((watch, since) -> zxid);
    armed.addAll(held.keySet());
  }
}
