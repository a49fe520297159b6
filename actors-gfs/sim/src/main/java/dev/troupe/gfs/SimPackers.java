package dev.troupe.gfs;

import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Two users who write many small files and delete most, so that packs are compacted under them.
 * They take turns with each file, so each remembers places that the other has made wrong.
 */
final class SimPackers {

  /** Runs from this seed on have packs. Tests rely on the exact runs of lower seeds. */
  static final long FIRST_SEED = 30_000_000;

  static final String SETTINGS =
      """
      troupe.gfs.packs { max-file-size = 2 KiB, size = 8 KiB, close-after = 2 s }
      """;

  static final List<String> NODES = List.of("packer1", "packer2");

  private static final String FOLDER = "/small";

  /** Longer than a pack takes to close, to be tried again and to be compacted. */
  private static final Duration SETTLED = Duration.ofSeconds(7);

  private static final int MAX_ROUNDS = 10;
  private static final int MAX_TREES = 2;

  private final GfsWorld world;
  private final Cancellable asking;

  /** The files that no call is about. After a failure a file is left alone for good. */
  private final TreeMap<String, ByteString> idle = new TreeMap<>();

  private int paths;
  private int trees;

  SimPackers(GfsWorld world) {
    this.world = world;
    this.asking = world.sim.events("users-of-packs", Duration.ofMillis(60), this::ask);
  }

  void stop() {
    asking.cancel();
  }

  private void ask() {
    RandomGenerator random = world.sim.random();
    SimNode node = world.sim.node(NODES.get(random.nextInt(NODES.size())));
    int kind = random.nextInt(100);
    if (!node.isUp()) {
      return;
    }
    if (kind < 18 || idle.isEmpty()) {
      for (int i = random.nextInt(1, 6); i > 0; i--) {
        put(node, content(random), random.nextBoolean());
      }
    } else if (kind < 20 && trees < MAX_TREES) {
      snapshotAll(node);
    } else {
      String path = List.copyOf(idle.keySet()).get(random.nextInt(idle.size()));
      use(node, path, idle.remove(path), kind, random);
    }
  }

  private static ByteString content(RandomGenerator random) {
    byte[] bytes = new byte[1 + random.nextInt(random.nextInt(4) == 0 ? 2_100 : 400)];
    random.nextBytes(bytes);
    return ByteString.fromArray(bytes);
  }

  private String newPath() {
    return FOLDER + "/" + ++paths;
  }

  private void put(SimNode node, ByteString bytes, boolean inTwoSteps) {
    String path = newPath();
    call(
        node,
        "puts",
        path,
        bytes,
        user ->
            inTwoSteps
                ? user.gfs()
                    .writeDraft(path, bytes.toArray(), WriteOptions.create())
                    .thenCompose(draft -> user.gfs().publishDraft(draft, path, false))
                : Source.single(bytes)
                    .runWith(user.gfs().write(path, WriteOptions.create()), user.system()));
  }

  private void use(SimNode node, String path, ByteString bytes, int kind, RandomGenerator random) {
    if (kind < 58) {
      call(node, "deletes", path, null, user -> user.gfs().deleteForGood(path, false));
    } else if (kind < 62) {
      // A new object tells snapshotAll that the file was away.
      call(
          node,
          "deletes and undeletes",
          path,
          ByteString.fromArray(bytes.toArray()),
          user -> user.gfs().delete(path, false).thenCompose(done -> user.gfs().undelete(path)));
    } else if (kind < 67) {
      String copy = newPath();
      call(
          node,
          "copies",
          path,
          bytes,
          user -> user.gfs().snapshot(path, copy).thenRun(() -> idle.put(copy, bytes)));
    } else if (kind < 73) {
      ByteString more = content(random);
      call(
          node,
          "appends to",
          path,
          bytes.concat(more),
          user -> Source.single(more).runWith(user.gfs().appendTo(path), user.system()));
    } else if (kind < 75) {
      int length = random.nextInt(bytes.size() + 1);
      call(node, "truncates", path, bytes.take(length), user -> user.gfs().truncate(path, length));
    } else if (kind < 77) {
      call(node, "wants two replicas of", path, bytes, user -> user.gfs().setReplication(path, 2));
    } else {
      call(node, "reads", path, bytes, user -> read(user, path, bytes));
    }
  }

  /** A status alone brings no places, so the client goes by those that it remembers. */
  private CompletionStage<?> read(User user, String path, ByteString expected) {
    return user.gfs()
        .stat(path)
        .thenCompose(file -> user.gfs().readAt(file, 0, Integer.MAX_VALUE))
        .whenComplete(
            (found, failure) -> {
              if (failure == null
                  ? !found.equals(expected)
                  : Outcome.of(failure) == Outcome.REFUSED) {
                world.sim.found(
                    Rule.READ_AS_WRITTEN,
                    path + " has not its " + expected.size() + " bytes: " + failure);
              }
            });
  }

  /** The copy surely has the files that nobody has changed during the call. */
  private void snapshotAll(SimNode node) {
    String copy = FOLDER + "-" + ++trees;
    Map<String, ByteString> before = new TreeMap<>(idle);
    call(
        node,
        "takes a snapshot as",
        copy,
        null,
        user ->
            user.gfs()
                .snapshot(FOLDER, copy)
                .thenRun(
                    () ->
                        before.forEach(
                            (path, bytes) -> {
                              if (path.startsWith(FOLDER + "/") && isSame(idle.get(path), bytes)) {
                                idle.put(copy + path.substring(FOLDER.length()), bytes);
                              }
                            })));
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(ByteString one, ByteString other) {
    return one == other;
  }

  /**
   * @param after the file's bytes if the call succeeds; null for none
   */
  private void call(
      SimNode node,
      String what,
      String path,
      ByteString after,
      Function<User, CompletionStage<?>> ask) {
    world.sim.trace(node.name() + " " + what + " " + path);
    GfsWorld.on(
        node,
        user ->
            ask.apply(user)
                .thenRun(
                    () -> {
                      if (after != null) {
                        idle.put(path, after);
                      }
                    }));
  }

  /** Waits until compaction has ended, which must have given the space of deleted files back. */
  void awaitCompaction(Audit audit) {
    for (int round = 0; ; round++) {
      Set<Long> before = audit.paths().keySet();
      world.sim.runFor(SETTLED);
      audit.awaitReplicas();
      if (before.equals(audit.paths().keySet())) {
        break;
      }
      if (round == MAX_ROUNDS) {
        throw world.sim.failure(Rule.COMPACTED, "compaction does not end");
      }
    }
    audit
        .packs()
        .forEach(
            (handle, ranges) -> {
              long live = ranges.stream().mapToLong(PackRange::length).sum();
              if (2 * live < ranges.stream().mapToLong(PackRange::end).max().orElseThrow()) {
                throw world.sim.failure(Rule.COMPACTED, "chunk " + handle + " has only " + ranges);
              }
            });
  }

  void read(Audit audit) {
    audit.ask(
        user ->
            CompletableFuture.allOf(
                idle.entrySet().stream()
                    .map(file -> read(user, file.getKey(), file.getValue()).toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new)));
  }
}
