package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.frangipani.FileTrees;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.company.QuickStart;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.JavaProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Frangipani on real processes that are killed, frozen, added and filled. fsck judges each case.
 */
@Tag("soak")
@Tag("frangipani")
@Tag("client")
@Tag("processes")
@Tag("root")
class FrangipaniSoak {
  @TempDir static Path folder;
  private static SmallDisks disks;
  private static Trio trio;
  private static Commands troupe;

  @BeforeAll
  static void start() throws Exception {
    disks = SmallDisks.mountIfPossible(folder, 700);
    trio =
        new Trio(folder)
            .with("troupe.node.roles = [store, gfs, frangipani], troupe.disk.kept-free = 256 MiB");
    Trio.ALL.forEach(node -> trio.dataOf(node, disks.of(node).resolve("data")));
    troupe = new Commands(trio.startAll());
    awaitAllCopies();
  }

  @AfterEach
  void check() {
    troupe.run("fs", "fsck").ok();
  }

  @AfterAll
  static void stop() throws Exception {
    trio.close();
    disks.close();
  }

  @Test
  void thoseWhoWaitForAKilledWorkstationGetWhatItHadSynced() throws Exception {
    try (FileSystem one = mount(0);
        FileSystem two = mount(1);
        JavaProcess holder = dirty("killed")) {
      holder.sigstop(); // else it would hand its locks over before the kill
      List<FutureTask<String>> readers =
          Stream.of(one, two)
              .map(
                  volume ->
                      new FutureTask<>(() -> Files.readString(volume.getPath("/killed/file"))))
              .toList();
      readers.forEach(reader -> new Thread(reader).start());
      Await.pause(Duration.ofSeconds(2));
      assertThat(readers).noneMatch(FutureTask::isDone);
      holder.kill9();
      for (FutureTask<String> reader : readers) {
        assertThat(reader.get()).isEqualTo("synced");
      }
      assertThat(one.getPath("/killed/unwritten")).doesNotExist();
    }
  }

  @Test
  void aWorkstationFrozenBeyondItsLeaseWritesNothingLateAndMountsAgain() throws Exception {
    try (FileSystem other = mount(1);
        JavaProcess frozen = dirty("frozen")) {
      frozen.sigstop();
      Files.writeString(other.getPath("/frozen/file"), "successor", StandardOpenOption.SYNC);
      Files.createFile(folder.resolve("frozen.go"));
      frozen.sigcont();
      assertThat(frozen.awaitLine("refused", Trio.LIMIT)).contains("lost its lease");
      frozen.awaitLine("works again", Trio.LIMIT);
      assertThat(other.getPath("/frozen/seen")).hasContent("successor");
      assertThat(other.getPath("/frozen/file")).hasContent("successor");
    }
  }

  @Test
  void writesGoOnWhileAServerAndThenTheLockServersNodeAreKilled() throws Exception {
    try (FileSystem own = mount(0);
        FileSystem other = mount(1);
        SyncedFiles load = new SyncedFiles(own.getPath("/one"))) {
      for (int behindTheManager : List.of(1, 0)) {
        load.awaitMore();
        int manager = Integer.parseInt(petal(0).path("manager").asText().substring(1)) - 1;
        int victim = (manager + behindTheManager) % Trio.NODES;
        trio.process(victim).kill9();
        load.awaitMore();
        JsonNode survivor = petal((victim + 1) % Trio.NODES);
        assertThat(survivor.path("ready").asBoolean()).as("%s", survivor).isTrue();
        assertThat(survivor.path("degradedPartitions").asInt()).isPositive();
        trio.start(victim);
        awaitAllCopies();
      }
      load.assertNothingLost(other);
    }
  }

  @Test
  void anUploadThatIsResumedAfterItsNodeWasKilledIsWhole() throws Exception {
    RedisTools.require("sftp");
    byte[] bytes = new byte[48 << 20];
    new Random(2).nextBytes(bytes);
    Path source = Files.write(folder.resolve("upload"), bytes);
    try (FileSystem volume = mount(2)) {
      for (int round = 0; round < 2; round++) {
        Path target = volume.getPath("/upload" + round);
        long enough = petal(2).path("usedBytes").asLong() + ((6L + 5 * round) << 20);
        Process put = sftp(0, "put " + source + " " + target);
        try {
          Await.eventually(
              "a part is in Petal", Trio.LIMIT, () -> petal(2).path("usedBytes").asLong() > enough);
          trio.process(0).kill9();
          assertThat(put.waitFor()).as("the kill came during the upload").isNotZero();
        } finally {
          put.destroyForcibly();
        }
        assertThat(sftp(1, "reput " + source + " " + target).waitFor()).isZero();
        assertThat(Files.mismatch(source, target)).isEqualTo(-1);
        trio.start(0);
        awaitAllCopies();
      }
      for (int round = 0; round < 2; round++) { // not earlier: the used bytes tell the progress
        Files.delete(volume.getPath("/upload" + round));
      }
    }
  }

  /** OpenSSH's client, at 100 Mbit/s so that an upload outlasts the look at its progress. */
  private static Process sftp(int node, String command) throws IOException {
    Path batch = Files.writeString(folder.resolve("batch" + node), command + "\n");
    return new ProcessBuilder(
            "sftp",
            "-F/dev/null",
            "-oStrictHostKeyChecking=accept-new",
            "-oUserKnownHostsFile=" + folder.resolve("known_hosts"),
            "-oPubkeyAuthentication=no",
            "-oServerAliveInterval=30",
            "-l100000",
            "-b" + batch,
            "-P" + trio.status(node).at("/ports/sftp").asInt(),
            "127.0.0.1")
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("sftp" + node + ".log").toFile())
        .start();
  }

  @Test
  void syncedFilesOutliveTheKillOfAllNodes() throws Exception {
    try (FileSystem own = mount(0);
        FileSystem other = mount(1);
        SyncedFiles load = new SyncedFiles(own.getPath("/all"))) {
      load.awaitMore();
      Trio.ALL.forEach(node -> trio.process(node).kill9());
      Trio.ALL.forEach(trio::start);
      awaitAllCopies();
      load.awaitMore();
      load.assertNothingLost(other);
    }
  }

  @Test
  void dataMovesToAnAddedNodeAndAwayFromARemovedOne() throws Exception {
    Place place = Place.of(folder, Ports.freeBase(4), 4);
    try (FileSystem own = mount(0);
        FileSystem other = mount(1);
        SyncedFiles load = new SyncedFiles(own.getPath("/moved"));
        JavaProcess fourth = join(place)) {
      fourth.awaitLine("n4 serves", Trio.LIMIT);
      load.awaitMore();
      troupe.run("members", "add", "n4", "127.0.0.1:" + place.cluster(), "--timeout=60").ok();
      Await.eventually(
          "n4 has partitions",
          Trio.LIMIT,
          () -> petal(0).path("replicaSets").toString().contains("n4"));
      awaitAllCopies();
      assertThat(
              troupe
                  .run("fs", "df", "--json")
                  .ok()
                  .json()
                  .path("servers")
                  .findValuesAsText("partitions"))
          .containsExactly("12", "12", "12", "12");
      load.awaitMore();
      assertThat(troupe.run("members", "remove", "n4").ok().err()).contains("may be switched off");
      fourth.terminate();
      Await.eventually(
          "the others have all partitions",
          Trio.LIMIT,
          () -> petal(0).path("replicaSets").toString().equals("[[\"n1\",\"n2\",\"n3\"]]"));
      load.assertNothingLost(other);
    }
  }

  @Test
  void aFullDiskRefusesTheWriterAndADeletionMakesRoom() throws Exception {
    byte[] bytes = new byte[60 << 20];
    new Random(1).nextBytes(bytes);
    Path large = Files.write(folder.resolve("large"), bytes);
    troupe.run("fs", "put", large, "/full/ballast").ok();
    troupe.run("fs", "put", Files.writeString(folder.resolve("small"), "old"), "/full/file").ok();
    disks.fill(0, "filler", (256 + 12) << 20); // a little more than petal.kept-free
    try (FileSystem volume = mount(0)) {
      troupe
          .run("fs", "put", "-f", large, "/full/file")
          .refused("/full/file", "No space left on device");
      assertThat(volume.getPath("/full/file")).hasContent("old");
      check();
      troupe.run("fs", "rm", "/full/ballast").ok();
      // Until the budget's next count, a quarter of the old size is still left to the other
      // systems.
      Await.eventually("the ballast's room is free", Trio.LIMIT, () -> available() > bytes.length);
      Files.write(large, Arrays.copyOf(bytes, bytes.length / 2)); // still more than was free before
      troupe.run("fs", "put", "-f", large, "/full/file").ok();
      assertThat(Files.mismatch(large, volume.getPath("/full/file"))).isEqualTo(-1);
    } finally {
      disks.delete(0, "filler");
    }
  }

  @Test
  void anInterruptedPutLeavesTheOldFileAndNoLease() throws Exception {
    try (FileSystem volume = mount(0)) {
      Path file =
          Files.writeString(
              Files.createDirectory(volume.getPath("/interrupted")).resolve("file"), "old");
      try (JavaProcess endless =
          command(
              "put",
              "fs",
              "put",
              "-f",
              "--sparse",
              "/dev/zero",
              file.toString(),
              "--base-port=" + trio.basePort())) {
        Await.eventually(
            "a draft", Trio.LIMIT, () -> FileTrees.children(file.getParent()).size() == 2);
        endless.terminate();
        endless.awaitExit(Trio.LIMIT);
      }
      long began = System.nanoTime();
      assertThat(FileTrees.children(file.getParent())).containsExactly(file);
      assertThat(Duration.ofNanos(System.nanoTime() - began))
          .as("half a lease")
          .isLessThan(Duration.ofSeconds(5));
      assertThat(file).hasContent("old");
    }
  }

  private static long available() throws Exception {
    return troupe.run("fs", "df", "--json").ok().json().path("availableBytes").asLong();
  }

  private static JsonNode petal(int node) {
    return trio.status(node).at("/services/frangipani");
  }

  private static void awaitAllCopies() {
    Await.eventually(
        "three copies of all partitions",
        Trio.LIMIT,
        () ->
            Trio.ALL.stream()
                .map(FrangipaniSoak::petal)
                .allMatch(
                    petal ->
                        petal.path("ready").asBoolean()
                            && petal.path("degradedPartitions").asInt() == 0));
  }

  private static URI uri(int node) {
    return URI.create("frangipani://127.0.0.1:" + trio.place(node).port("data") + "/");
  }

  private static FileSystem mount(int node) throws IOException {
    return FileSystems.newFileSystem(uri(node), Map.of());
  }

  private static JavaProcess dirty(String name) throws TimeoutException {
    JavaProcess process =
        JavaProcess.of(DirtyWorkstation.class)
            .jvmArgs(
                "-XX:TieredStopAtLevel=1",
                "-Dtroupe.frangipani.workstation.close-behind=1h",
                "-Dtroupe.frangipani.workstation.rescue-folder=" + folder)
            .args(uri(0).toString(), "/" + name, folder.resolve(name + ".go").toString())
            .in(folder, name)
            .start();
    process.awaitLine("is dirty", Trio.LIMIT);
    return process;
  }

  private static JavaProcess join(Place place) throws IOException {
    String settings =
        """
        include "n1.conf"
        troupe.node {
          name = n4, joins = on, data = "%s", members.n4.host = "127.0.0.1"
          ports { redis = %s, http = %s, cluster = %s }
        }
        """
            .formatted(place.data(), place.redis(), place.http(), place.cluster());
    return command(
        "n4", "node", "--config=" + Files.writeString(folder.resolve("n4.conf"), settings));
  }

  private static JavaProcess command(String name, String... words) {
    return JavaProcess.of("dev.troupe.app.Main")
        .classPath(QuickStart.classPath())
        .jvmArgs(
            "-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:SharedArchiveFile=" + QuickStart.archive())
        .args(words)
        .in(folder, name)
        .start();
  }
}
