package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** GFS as its users meet it, with odd files, damaged ones, full disks and nodes that fail. */
@Tag("slow")
@Tag("gfs")
@Tag("processes")
@Tag("root")
class GfsFaultsTest {

  private static final int CHUNK = 64 << 10;
  private static final long KEPT_FREE = 64 << 20;

  /** Long enough for chunkservers to miss the master, and far shorter than clients wait. */
  private static final Duration FROZEN = Duration.ofSeconds(4);

  private static final String SETTINGS =
      """
      troupe.journal {
        segment-bytes = 8 MiB
        write-buffer-bytes = 4 MiB
        min-free-bytes = 24 MiB
        reserve-bytes = 8 MiB
      }
      troupe.disk.kept-free = %d
      troupe.gfs {
        chunk-size = %d
        master { missing-after = 5s, start-wait = 5s, garbage-delay = 1s }
      }
      """
          .formatted(KEPT_FREE, CHUNK);

  @TempDir static Path folder;
  private static SmallDisks disks;
  private static Trio trio;
  private static Commands troupe;

  private final Random random = new Random(5);

  @BeforeAll
  static void start() throws Exception {
    disks = SmallDisks.mountIfPossible(folder, 320);
    trio = new Trio(folder).withFilesAndJobs().with(SETTINGS);
    Trio.ALL.forEach(node -> trio.dataOf(node, disks.of(node).resolve("data")));
    trio.startAll();
    troupe = new Commands(trio);
    troupe.awaitServices();
  }

  @AfterAll
  static void stop() throws Exception {
    if (trio != null) {
      trio.close();
    }
    if (disks != null) {
      disks.close();
    }
  }

  private Path file(String name, int bytes) throws IOException {
    byte[] content = new byte[bytes];
    random.nextBytes(content);
    return Files.write(folder.resolve(name), content);
  }

  private static void assertReads(String path, Path expected) throws IOException {
    Path back = folder.resolve("back");
    troupe.run("gfs", "get", "-f", path, back).ok();
    assertThat(Files.mismatch(back, expected)).as(path).isEqualTo(-1);
  }

  @Test
  void filesOfEverySizeAndNameComeBack() throws IOException {
    Map<String, Integer> sizes = new TreeMap<>();
    sizes.put("empty", 0);
    sizes.put(" one byte under ", CHUNK - 1);
    sizes.put("a chunk: na\u00efve \u2603 \ud834\udd1e", CHUNK);
    sizes.put("*", CHUNK + 1);
    sizes.put("--two", 2 * CHUNK);
    Path sent = Files.createDirectory(folder.resolve("sizes"));
    for (Map.Entry<String, Integer> one : sizes.entrySet()) {
      file("sizes/" + one.getKey(), one.getValue());
    }
    troupe.run("gfs", "put", "-r", sent, "/sizes").ok();
    Path back = folder.resolve("sizes-back");
    troupe.run("gfs", "get", "-r", "/sizes", back).ok();
    for (String name : sizes.keySet()) {
      assertThat(Files.mismatch(back.resolve(name), sent.resolve(name))).as(name).isEqualTo(-1);
    }
  }

  @Test
  void whatCannotBeAPathIsRefusedWithTheReason() throws IOException {
    Path some = file("some", 10);
    troupe.run("gfs", "put", some, "/a/../b").refused("the part ..");
    troupe.run("gfs", "put", some, "/" + "x".repeat(5_000)).refused("4096 are allowed");
    troupe.run("gfs", "put", some, "/a\u001b[2Jb").refused("/a?[2Jb", "control character");
    troupe.run("gfs", "put", some, "relative").refused("begins with /");
    troupe.run("gfs", "put", some, "/some").ok();
    troupe.run("gfs", "put", some, "/some").refused("/some is there already");
    troupe.run("gfs", "put", some, "/some/below").refused("/some is a file");
    troupe.run("gfs", "get", "/missing", folder.resolve("x")).refused("there is no /missing");
  }

  @Test
  void aFileGetsTheReplicasThatItsWriterAsksFor() throws IOException {
    Path some = file("counted", CHUNK + 1);
    for (int replicas = 1; replicas <= 2; replicas++) {
      String path = "/replicas-" + replicas;
      troupe.run("gfs", "put", "--replication", replicas, some, path).ok();
      troupe.awaitReplicas(path, replicas);
      assertReads(path, some);
    }
    troupe.run("gfs", "put", "--replication", 17, some, "/many").refused("1 to 16 replicas");
  }

  /** The file names of a file's replicas, which are the same on all nodes. */
  private static List<String> replicasOf(String path) throws IOException {
    JsonNode locations = troupe.run("gfs", "locations", "--json", path).ok().json();
    return locations.findValuesAsText("handle").stream().map(handle -> handle + ".chunk").toList();
  }

  private static Path chunks(int node) {
    return trio.data(node).resolve("gfs");
  }

  private static List<String> replicas(int node) throws IOException {
    try (Stream<Path> files = Files.list(chunks(node))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("[0-9a-f]+\\.chunk"))
          .sorted()
          .toList();
    }
  }

  @Test
  void damageBehindTheServersBackIsNeverReadAndMended() throws IOException {
    Path whole = file("whole", 5 * CHUNK + 1_000);
    troupe.run("gfs", "put", whole, "/whole").ok();
    troupe.awaitReplicas("/whole", 3);
    List<String> mine = replicasOf("/whole");
    assertThat(mine).hasSize(6);
    flip(chunks(0).resolve(mine.get(0)));
    Files.write(chunks(1).resolve(mine.get(0)), new byte[10]);
    flip(chunks(1).resolve(mine.get(1)));
    Files.delete(chunks(2).resolve(mine.get(2)));
    Files.delete(chunks(0).resolve(mine.get(3).replace("chunk", "sums")));
    Files.write(chunks(2).resolve(mine.get(5)), new byte[0]);
    Await.eventually(
        "all replicas are as they were",
        Trio.LIMIT,
        () -> {
          // Flipped bits are found when they are read.
          assertReads("/whole", whole);
          return mine.stream().allMatch(name -> isSameEverywhere(name));
        });
    troupe.awaitReplicas("/whole", 3);
  }

  private static void flip(Path chunk) throws IOException {
    byte[] bytes = Files.readAllBytes(chunk);
    bytes[bytes.length / 3] ^= 4;
    Files.write(chunk, bytes);
  }

  private static boolean isSameEverywhere(String replica) {
    try {
      byte[] first = Files.readAllBytes(chunks(0).resolve(replica));
      return first.length > 0
          && Arrays.equals(first, Files.readAllBytes(chunks(1).resolve(replica)))
          && Arrays.equals(first, Files.readAllBytes(chunks(2).resolve(replica)));
    } catch (IOException e) {
      return false; // being made anew
    }
  }

  @Test
  void nodesAreKilledAndFrozenWhileFilesAreWrittenReadAndAppendedTo() throws Exception {
    Path large = file("large", 96 * CHUNK);
    Path lines = folder.resolve("lines");
    Files.write(lines, Stream.iterate(1, i -> i + 1).limit(300).map(i -> "line " + i).toList());
    int master = master();
    int other = (master + 1) % Trio.NODES;
    List<String> before = replicas(other);
    CompletableFuture<Cli.Outcome> put =
        CompletableFuture.supplyAsync(() -> troupe.run("gfs", "put", large, "/large"));
    CompletableFuture<Cli.Outcome> append =
        CompletableFuture.supplyAsync(() -> troupe.run("gfs", "append", "--lines", lines, "/log"));
    Await.eventually(
        "it is being written", Trio.LIMIT, () -> replicas(other).size() > before.size() + 2);
    trio.process(other).kill9();
    trio.start(other);
    trio.process(master).sigstop();
    Await.pause(FROZEN);
    trio.process(master).sigcont();
    put.get().ok();
    append.get().ok();
    int third = (master + 2) % Trio.NODES;
    trio.process(third).sigstop();
    try {
      assertReads("/large", large);
    } finally {
      trio.process(third).sigcont();
    }
    troupe.run("gfs", "get", "-f", "/log", folder.resolve("log")).ok();
    assertThat(Files.readAllLines(folder.resolve("log")))
        .containsExactlyElementsOf(Files.readAllLines(lines));
    troupe.awaitReplicas("/large", 3);
  }

  private static int master() {
    String name = trio.awaitValue(0, "/services/gfs/master").asText();
    return Integer.parseInt(name.substring(1)) - 1;
  }

  @Test
  void aFullDiskCostsAReplicaAndNothingElse() throws IOException {
    Path some = file("fits", 3 * CHUNK);
    troupe.run("gfs", "put", some, "/before").ok();
    disks.fill(1, "filler", KEPT_FREE - (8 << 20));
    awaitFree(1, false);
    troupe.run("gfs", "put", some, "/two").ok();
    assertReads("/two", some);
    assertReads("/before", some);
    disks.delete(1, "filler");
    awaitFree(1, true);
    troupe.awaitReplicas("/two", 3);
  }

  private static void awaitFree(int node, boolean room) {
    Await.eventually(
        "n" + (node + 1) + (room ? " has room" : " is full"),
        Trio.LIMIT,
        () -> trio.status(node).at("/services/gfs/freeBytes").asLong(-1) > 0 == room);
  }

  @Test
  @Tag("soak")
  void whereAllDisksAreFullWritersAreRefused() throws Exception {
    Path some = file("waits", 3 * CHUNK);
    troupe.run("gfs", "put", some, "/there").ok();
    for (int node : Trio.ALL) {
      disks.fill(node, "filler", KEPT_FREE - (8 << 20));
      awaitFree(node, false);
    }
    assertThat(troupe.run("gfs", "put", some, "/waits").err()).contains("GFS is full");
    assertReads("/there", some);
    for (int node : Trio.ALL) {
      disks.delete(node, "filler");
      awaitFree(node, true);
    }
    troupe.run("gfs", "put", some, "/waits").ok();
    assertReads("/waits", some);
  }
}
