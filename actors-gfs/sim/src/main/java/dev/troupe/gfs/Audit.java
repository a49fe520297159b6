package dev.troupe.gfs;

import dev.troupe.gfs.GfsMessage.Locate;
import dev.troupe.gfs.GfsMessage.Places;
import dev.troupe.gfs.GfsWorld.User;
import dev.troupe.gfs.OwnFiles.Doubt;
import dev.troupe.gfs.common.PackRange;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.SimNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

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
    places().forEach((file, all) -> all.forEach(at -> paths.put(at.handle(), file.path())));
    return paths;
  }

  /** How many replicas each chunk should have, by handle. */
  Map<Long, Integer> replication() {
    return replication(places());
  }

  /** A shared chunk gets as many as the most demanding of its files asks for. */
  private static Map<Long, Integer> replication(Map<FileStatus, List<ChunkPlace>> places) {
    Map<Long, Integer> wanted = new TreeMap<>();
    places.forEach(
        (file, all) -> all.forEach(at -> wanted.merge(at.handle(), file.replication(), Math::max)));
    return wanted;
  }

  /** The ranges that files with a path have of each pack, by handle. */
  Map<Long, Set<PackRange>> packs() {
    Map<Long, Set<PackRange>> packs = new TreeMap<>();
    places().values().stream()
        .flatMap(List::stream)
        .filter(place -> place.packed() != null)
        .forEach(
            place ->
                packs
                    .computeIfAbsent(place.handle(), none -> new LinkedHashSet<>())
                    .add(place.packed()));
    return packs;
  }

  private boolean isMisplaced(ChunkPlace place) {
    return place.replicas().size() > 1
        && GfsWorld.racks(place.replicas().stream().map(Address::node).toList()) == 1
        && GfsWorld.racks(world.servers().stream().filter(world::isSwitchedOn).toList()) > 1;
  }

  private List<String> wrong() {
    Map<Long, ChunkPlace> chunks = new TreeMap<>();
    List<String> wrong = new ArrayList<>();
    Map<FileStatus, List<ChunkPlace>> places = places();
    Map<Long, Integer> wanted = replication(places);
    for (Map.Entry<FileStatus, List<ChunkPlace>> one : places.entrySet()) {
      FileStatus file = one.getKey();
      for (ChunkPlace place : one.getValue()) {
        chunks.put(place.handle(), place);
        if (place.version() > 0 && isMisplaced(place)) {
          wrong.add(file.path() + " has in one rack " + place);
        }
        // One that nobody has written to yet gets its replicas when somebody does.
        if (place.version() > 0
            && place.replicas().size() != Math.min(wanted.get(place.handle()), world.running())) {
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

  /** Lists all folders of a depth together. */
  private List<FileStatus> below(List<String> folders) {
    List<FileStatus> files = new ArrayList<>();
    List<String> deeper = new ArrayList<>();
    for (FileStatus file : ask(user -> list(user, folders))) {
      if (file.kind() == FileKind.FOLDER) {
        deeper.add(file.path());
      } else {
        files.add(file);
      }
    }
    if (!deeper.isEmpty()) {
      files.addAll(below(deeper));
    }
    return files;
  }

  private static CompletionStage<List<FileStatus>> list(User user, List<String> folders) {
    CompletionStage<List<FileStatus>> all = CompletableFuture.completedFuture(List.of());
    for (String folder : folders) {
      all =
          all.thenCombine(
              user.gfs().list(folder),
              (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
    }
    return all;
  }

  /** Asks for all files together, since the whole cluster runs meanwhile. */
  private Map<FileStatus, List<ChunkPlace>> places() {
    List<FileStatus> missing = below(List.of("/"));
    Map<FileStatus, List<ChunkPlace>> found = new TreeMap<>(Comparator.comparing(FileStatus::path));
    Duration end = world.sim.now().plus(LIMIT);
    while (!missing.isEmpty()) {
      if (world.sim.now().compareTo(end) > 0) {
        throw world.sim.failure("the master tells where chunks are", missing.toString());
      }
      List<FileStatus> asked = List.copyOf(missing); // again, as messages may be lost
      GfsWorld.on(node, user -> asked.forEach(file -> locate(user, file, found)));
      world.sim.runFor(Duration.ofMillis(20));
      missing.removeIf(found::containsKey);
    }
    return new LinkedHashMap<>(found);
  }

  private void locate(User user, FileStatus file, Map<FileStatus, List<ChunkPlace>> found) {

    String name = "audit-" + file.fileId();
    user.network()
        .world()
        .network()
        .register(
            name,
            answer -> {
              Object first =
                  answer instanceof GfsMessage.Answers bundle ? bundle.all().get(0) : answer;
              found.put(file, ((Places) first).chunks());
            });
    Address here = SimulatedNetwork.address(node.name(), name);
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
      int min = records.acknowledged(path);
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
      records.read(path, "the auditor", min, found);
    }
    world.sim.runFor(Duration.ofMillis(1));
  }
}
