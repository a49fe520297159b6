package dev.troupe.zookeeper;

import dev.troupe.zookeeper.Request.CreateMode;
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

  private final Stage stage;
  private int texts;

  Workload(Stage stage) {
    this.stage = stage;
  }

  static Request.Create create(
      String path, String text, CreateMode mode, long ttl, boolean withStat) {
    return new Request.Create(path, Phrases.bytes(text), Acl.OPEN, mode, ttl, withStat);
  }

  /** Sends a few requests without waiting for a reply, together or one by one. */
  void pipeline(SimClient client, boolean writes) {
    for (int left = 1 + stage.below(5); left > 0; left--) {
      client.ask(writes && stage.below(5) < 2 ? write() : read());
      if (stage.oneIn(3)) {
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
    return switch (stage.below(12)) {
      case 0 -> new Request.SetAcl(path(), Acl.OPEN, version());
      case 1, 2 ->
          new Request.Multi(Stream.generate(this::part).limit(2L + stage.below(2)).toList());
      case 3 -> upsert(path());
      default -> change();
    };
  }

  /** A multi that often succeeds, and changes one znode twice. */
  private Request.Write upsert(String path) {
    Request.Write set = new Request.SetData(path, Phrases.bytes(text()), -1);
    Request.Write make = create(path, stage.anyOf(PLAIN));
    return new Request.Multi(
        stage.oneIn(2) ? List.of(make, set) : List.of(set, new Request.Delete(path, -1), make));
  }

  private Request.Write part() {
    return stage.oneIn(5) ? new Request.Check(path(), version()) : change();
  }

  private Request.Write change() {
    return switch (stage.below(9)) {
      case 0, 1, 2 -> create(path(), stage.anyOf(PLAIN));
      case 3 -> create(QUEUE + "/s-", stage.anyOf(SEQUENTIAL));
      case 4, 5 -> new Request.Delete(path(), version());
      default -> new Request.SetData(path(), Phrases.bytes(text()), version());
    };
  }

  private Request.Create create(String path, CreateMode mode) {
    boolean ttl = mode == CreateMode.TTL || mode == CreateMode.TTL_SEQUENTIAL;
    return create(path, text(), mode, ttl ? 100 + stage.below(2_000) : -1, stage.oneIn(2));
  }

  private Request read() {
    return switch (stage.below(16)) {
      case 0, 1, 2 -> new Request.Exists(path(), stage.oneIn(2));
      case 3, 4, 5 -> new Request.GetChildren(path(), stage.oneIn(2), stage.oneIn(2));
      case 6 -> new Request.Sync("/");
      case 7 -> new Request.GetEphemerals(stage.oneIn(2) ? "/" : path());
      case 8 -> new Request.GetAllChildrenNumber(path());
      case 9 ->
          new Request.MultiRead(
              List.of(
                  new Request.GetData(path(), false),
                  new Request.GetChildren(path(), false, false)));
      case 10 -> watching();
      default -> new Request.GetData(path(), stage.oneIn(2));
    };
  }

  private Request watching() {
    if (stage.oneIn(3)) {
      return new Request.AddWatch(stage.oneIn(12) ? "/" : path(), stage.oneIn(2));
    }
    List<WatchKind> all = List.of(WatchKind.values());
    return new Request.CheckWatches(
        path(), stage.oneIn(2) ? all : List.of(stage.anyOf(all)), !stage.oneIn(3));
  }

  private String path() {
    return stage.anyOf(PATHS);
  }

  private int version() {
    return stage.oneIn(4) ? stage.below(3) : -1;
  }

  /** Each is new, so that no two writes of data look alike. */
  private String text() {
    return "d" + ++texts;
  }
}
