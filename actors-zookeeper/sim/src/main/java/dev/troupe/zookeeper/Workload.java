package dev.troupe.zookeeper;

import dev.troupe.zookeeper.protocol.Acl;
import dev.troupe.zookeeper.protocol.Request;
import dev.troupe.zookeeper.protocol.Request.CreateMode;
import dev.troupe.zookeeper.protocol.Response;
import dev.troupe.zookeeper.protocol.WatchKind;
import java.util.List;
import java.util.stream.Stream;

/** Draws requests. They concern few paths, so that clients meet. */
final class Workload {
  private static final String QUEUE = "/q";
  private static final List<String> PATHS =
      List.of("/a", "/a/x", "/a/y", "/a/x/z", "/b", "/b/x", "/c", QUEUE);

  private static final List<CreateMode> PLAIN =
      List.of(
          CreateMode.PERSISTENT,
          CreateMode.PERSISTENT,
          CreateMode.EPHEMERAL,
          CreateMode.CONTAINER,
          CreateMode.TTL);

  private static final List<CreateMode> SEQUENTIAL =
      List.of(
          CreateMode.PERSISTENT_SEQUENTIAL,
          CreateMode.EPHEMERAL_SEQUENTIAL,
          CreateMode.TTL_SEQUENTIAL);

  private final ZooKeeperWorld world;
  private int texts;

  Workload(ZooKeeperWorld world) {
    this.world = world;
  }

  static Request.Create create(
      String path, String text, CreateMode mode, long ttl, boolean withStat) {
    return new Request.Create(path, TraceText.bytes(text), Acl.OPEN, mode, ttl, withStat);
  }

  /** Sends a few requests without waiting for a reply, together or one by one. */
  void pipeline(SimClient client, boolean writes) {
    for (int left = 1 + world.below(5); left > 0; left--) {
      client.ask(writes && world.below(5) < 2 ? write() : read());
      if (world.oneIn(3)) {
        client.flush();
      }
    }
  }

  /** Deletes the oldest of the sequential znodes, which keeps the tree small. */
  void consume(SimClient client) {
    client.ask(
        new Request.GetChildren(QUEUE, true, false),
        response -> {
          if (response instanceof Response.Names names) {
            names.names().stream()
                .limit(2)
                .forEach(name -> client.ask(new Request.Delete(QUEUE + "/" + name, 0)));
          }
        });
  }

  private Request.Write write() {
    return switch (world.below(12)) {
      case 0 -> new Request.SetAcl(path(), Acl.OPEN, version());
      case 1, 2 ->
          new Request.Multi(Stream.generate(this::part).limit(2L + world.below(2)).toList());
      case 3 -> upsert(path());
      default -> change();
    };
  }

  /** A multi that often succeeds, and changes one znode twice. */
  private Request.Write upsert(String path) {
    Request.Write set = new Request.SetData(path, TraceText.bytes(text()), -1);
    Request.Write make = create(path, world.anyOf(PLAIN));
    return new Request.Multi(
        world.oneIn(2) ? List.of(make, set) : List.of(set, new Request.Delete(path, -1), make));
  }

  private Request.Write part() {
    return world.oneIn(5) ? new Request.Check(path(), version()) : change();
  }

  private Request.Write change() {
    return switch (world.below(9)) {
      case 0, 1, 2 -> create(path(), world.anyOf(PLAIN));
      case 3 -> create(QUEUE + "/s-", world.anyOf(SEQUENTIAL));
      case 4, 5 -> new Request.Delete(path(), version());
      default -> new Request.SetData(path(), TraceText.bytes(text()), version());
    };
  }

  private Request.Create create(String path, CreateMode mode) {
    boolean ttl = mode == CreateMode.TTL || mode == CreateMode.TTL_SEQUENTIAL;
    return create(path, text(), mode, ttl ? 100 + world.below(2_000) : -1, world.oneIn(2));
  }

  private Request read() {
    return switch (world.below(16)) {
      case 0, 1, 2 -> new Request.Exists(path(), world.oneIn(2));
      case 3, 4, 5 -> new Request.GetChildren(path(), world.oneIn(2), world.oneIn(2));
      case 6 -> new Request.Sync("/");
      case 7 -> new Request.GetEphemerals(world.oneIn(2) ? "/" : path());
      case 8 -> new Request.GetAllChildrenNumber(path());
      case 9 ->
          new Request.MultiRead(
              List.of(
                  new Request.GetData(path(), false),
                  new Request.GetChildren(path(), false, false)));
      case 10 -> watching();
      default -> new Request.GetData(path(), world.oneIn(2));
    };
  }

  private Request watching() {
    if (world.oneIn(3)) {
      return new Request.AddWatch(world.oneIn(12) ? "/" : path(), world.oneIn(2));
    }
    List<WatchKind> all = List.of(WatchKind.values());
    return new Request.CheckWatches(
        path(), world.oneIn(2) ? all : List.of(world.anyOf(all)), !world.oneIn(3));
  }

  private String path() {
    return world.anyOf(PATHS);
  }

  private int version() {
    return world.oneIn(4) ? world.below(3) : -1;
  }

  /** Each is new, so that no two writes of data look alike. */
  private String text() {
    return "d" + ++texts;
  }
}
