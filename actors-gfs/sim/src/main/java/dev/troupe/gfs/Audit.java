package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.Places;
import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.OwnFiles.Doubt;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Looks at the whole file system when all is quiet again: at its disks, and as a reader. */
final class Audit {

  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** How long it may take until each chunk has its replicas, and nothing else is on the disks. */
  private static final Duration RECOVERY = Duration.ofSeconds(60);

  private static final Duration AGAIN = Duration.ofMillis(500);

  private final GfsWorld world;
  private final SimNode node;

  /**
   * @param node of a user who has nothing else to do
   */
  Audit(GfsWorld world, SimNode node) {
    this.world = world;
    this.node = node;
  }

  /** Waits for the answer to a call, which must succeed. */
  <T> T ask(Function<User, CompletionStage<T>> question) {
    AtomicReference<CompletionStage<T>> asked = new AtomicReference<>();
    GfsWorld.on(node, user -> asked.set(question.apply(user)));
    world.sim.runUntil("an answer of the file system", () -> isDone(asked.get()), LIMIT);
    try {
      return asked.get().toCompletableFuture().join();
    } catch (CompletionException failed) {
      throw world.sim.failure("all can be read at last", String.valueOf(failed.getCause()));
    }
  }

  private static boolean isDone(CompletionStage<?> stage) {
    return stage != null && stage.toCompletableFuture().isDone();
  }

  // ---- Replicas

  /**
   * A chunkserver that runs knows by heart what a damaged file has told it; so what is wrong with
   * the files shows when it begins anew.
   */
  void startAllAgain() {
    world.servers().forEach(server -> world.sim.node(server).crash());
    world.servers().forEach(server -> world.sim.node(server).restart());
    world.sim.runFor(AGAIN);
  }

  /** Waits until each chunk has as many good replicas as it should, and nobody has others. */
  void awaitReplicas() {
    Duration end = world.sim.now().plus(RECOVERY);
    List<String> wrong = wrong();
    while (!wrong.isEmpty()) {
      if (world.sim.now().compareTo(end) > 0) {
        throw world.sim.failure("replicas are what they should be (§4.3, §4.4)", wrong.toString());
      }
      world.sim.runFor(AGAIN);
      wrong = wrong();
    }
  }

  /** The paths of the files of all chunks, by handle. */
  Map<Long, String> paths() {
    Map<Long, String> paths = new TreeMap<>();
    below("/").forEach(file -> places(file).forEach(at -> paths.put(at.handle(), file.path())));
    return paths;
  }

  /** How many replicas each chunk should have, by handle. */
  Map<Long, Integer> replication() {
    Map<Long, Integer> wanted = new TreeMap<>();
    for (FileStatus file : below("/")) {
      places(file).forEach(at -> wanted.merge(at.handle(), file.replication(), Math::max));
    }
    return wanted;
  }

  private boolean isMisplaced(ChunkPlace place) {
    return place.replicas().size() > 1
        && GfsWorld.racks(place.replicas().stream().map(Address::node).toList()) == 1
        && GfsWorld.racks(world.servers().stream().filter(world::isSwitchedOn).toList()) > 1;
  }

  private List<String> wrong() {
    Map<Long, ChunkPlace> chunks = new TreeMap<>();
    List<String> wrong = new ArrayList<>();
    for (FileStatus file : below("/")) {
      for (ChunkPlace place : places(file)) {
        chunks.put(place.handle(), place);
        if (place.version() > 0 && isMisplaced(place)) {
          wrong.add(file.path() + " has in one rack " + place);
        }
        // One that nobody has written to yet gets its replicas when somebody does.
        if (place.version() > 0
            && place.replicas().size() != Math.min(file.replication(), world.running())) {
          wrong.add(file.path() + " has " + place);
        }
      }
    }
    for (String server : world.servers()) {
      for (Long handle : FoundReplica.handles(world.sim.node(server).files())) {
        boolean needed = chunks.containsKey(handle) && isAt(chunks.get(handle), server);
        if (!needed) {
          wrong.add("garbage on " + server + ": " + handle);
        }
      }
    }
    chunks.values().forEach(place -> place.replicas().forEach(at -> check(place, at, wrong)));
    return wrong;
  }

  private static boolean isAt(ChunkPlace place, String server) {
    return place.replicas().stream().anyMatch(replica -> replica.node().equals(server));
  }

  private void check(ChunkPlace place, Address server, List<String> wrong) {
    FoundReplica replica = FoundReplica.of(world.sim.node(server.node()).files(), place.handle());
    if (replica == null || !replica.intact() || replica.version() < place.version()) {
      wrong.add("no good replica of " + place.handle() + " on " + server.node());
      return;
    }
    world
        .watch
        .acknowledged(place.handle())
        .forEach(
            (offset, bytes) -> {
              if (!replica.holds(offset, bytes)) {
                wrong.add(
                    String.format(
                        Locale.ROOT,
                        "%s lacks acknowledged bytes of %d at %,d",
                        server.node(),
                        place.handle(),
                        offset));
              }
            });
  }

  private List<FileStatus> below(String folder) {
    List<FileStatus> files = new ArrayList<>();
    for (FileStatus file : ask(user -> user.gfs().list(folder))) {
      if (file.kind() == FileKind.FOLDER) {
        files.addAll(below(file.path()));
      } else {
        files.add(file);
      }
    }
    return files;
  }

  private List<ChunkPlace> places(FileStatus file) {
    AtomicReference<List<ChunkPlace>> found = new AtomicReference<>();
    Duration end = world.sim.now().plus(LIMIT);
    while (found.get() == null) {
      if (world.sim.now().compareTo(end) > 0) {
        throw world.sim.failure("the master tells where chunks are", file.toString());
      }
      GfsWorld.on(node, user -> locate(user, file, found)); // again, as messages may be lost
      world.sim.runFor(Duration.ofMillis(20));
    }
    return found.get();
  }

  private void locate(User user, FileStatus file, AtomicReference<List<ChunkPlace>> found) {
    user.network()
        .world()
        .network()
        .register("audit-" + file.fileId(), answer -> found.set(((Places) answer).chunks()));
    Address here = SimulatedNetwork.address(node.name(), "audit-" + file.fileId());
    user.network()
        .send(
            SimulatedNetwork.address(GfsWorld.MASTER, GfsActors.MASTER),
            new Locate(here, 1, file.fileId(), 0, 1_000));
  }

  // ---- Contents

  /** Reads all that a user has, and what may be there after calls of which nobody knows the end. */
  void read(OwnFiles files) {
    for (OwnFile file : files.files()) {
      mustBePossible(
          new Doubt(List.of(new TreeMap<>(Collections.singletonMap(file.path, file.content)))));
    }
    files.doubts().forEach(this::mustBePossible);
  }

  private void mustBePossible(Doubt doubt) {
    Map<String, byte[]> found = new TreeMap<>();
    new TreeSet<>(doubt.possible().get(0).keySet()).forEach(path -> found.put(path, content(path)));
    boolean possible =
        doubt.possible().stream()
            .anyMatch(
                state ->
                    state.entrySet().stream()
                        .allMatch(
                            entry -> Arrays.equals(entry.getValue(), found.get(entry.getKey()))));
    if (!possible) {
      throw world.sim.failure(
          Rule.READ_AS_WRITTEN,
          "at last there is "
              + sizes(found)
              + ", possible is "
              + doubt.possible().stream().map(Audit::sizes).toList());
    }
  }

  private static String sizes(Map<String, byte[]> state) {
    Map<String, String> sizes = new TreeMap<>();
    state.forEach(
        (path, bytes) ->
            sizes.put(
                path,
                bytes == null ? "nothing" : String.format(Locale.ROOT, "%,d bytes", bytes.length)));
    return sizes.toString();
  }

  /** Null if there is nothing. */
  private byte[] content(String path) {
    return ask(
        user ->
            SimUser.whole(user, path)
                .handle(
                    (bytes, failure) -> {
                      if (failure != null && Outcome.why(failure) != Refusal.NOT_FOUND) {
                        throw new CompletionException(failure);
                      }
                      return failure == null ? bytes.toArray() : null;
                    }));
  }

  /** Reads what all users wanted to put there. */
  void read(Claims claims) {
    claims.paths().forEach(path -> claims.judge(path, content(path)));
  }

  /** Reads all files of records. */
  void read(SharedRecords records) {
    for (String path : records.paths()) {
      int least = records.acknowledged(path);
      List<String> found =
          ask(
              user ->
                  SimUser.all(user, path)
                      .exceptionally(
                          failure -> {
                            if (Outcome.why(failure) == Refusal.NOT_FOUND) {
                              return List.of();
                            }
                            throw new CompletionException(failure);
                          }));
      records.read(path, "the auditor", least, found);
    }
    world.sim.runFor(Duration.ofMillis(1));
  }
}
