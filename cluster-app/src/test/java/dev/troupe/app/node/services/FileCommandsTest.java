package dev.troupe.app.node.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.DraftNames;
import dev.troupe.app.calls.NodeSocket;
import dev.troupe.app.calls.SocketClient;
import dev.troupe.app.cli.TroupeCommand;
import dev.troupe.app.frangipani.SocketWorkstation;
import dev.troupe.app.gfs.GfsCalls;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.StatusClient;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that {@code troupe gfs} and {@code troupe fs} share, on one node in this JVM. */
@Tag("slow")
@Tag("gfs")
@Tag("frangipani")
@Tag("cluster")
class FileCommandsTest {
  @TempDir static Path data;
  private static NodesInThisJvm nodes;
  @TempDir Path here;

  /** Of the last command. */
  private StringWriter err;

  @BeforeAll
  static void start() {
    NodesInThisJvm.configure(
        data, "troupe.node.roles = [store, gfs, frangipani]\ntroupe.gfs.replication = 1");
    nodes = new NodesInThisJvm(data, 1, AllServices::start);
    nodes.remember();
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.stop();
  }

  /**
   * Returns the standard output of a success, and the standard error of a failure. {@code ~} is
   * this test's local folder, and {@code @} its folder in the cluster.
   */
  private String troupe(int status, String line) {
    StringWriter out = new StringWriter();
    err = new StringWriter();
    String[] words =
        Stream.concat(
                Stream.of(line.split(" "))
                    .map(word -> word.replace("@", "/" + here.getFileName()))
                    .map(word -> word.replace("~", here.toString())),
                Stream.of("--data=" + data))
            .toArray(String[]::new);
    assertThat(
            TroupeCommand.commandLineFor(words)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words))
        .as("%s: %s%s", line, out, err)
        .isEqualTo(status);
    return (status == 0 ? out : err).toString();
  }

  private JsonNode json(String line) throws IOException {
    return Json.MAPPER.readTree(troupe(0, line + " --json"));
  }

  private Path write(String name, int length) throws IOException {
    byte[] bytes = new byte[length];
    new Random(name.hashCode()).nextBytes(bytes);
    Files.createDirectories(here.resolve(name).getParent());
    return Files.write(here.resolve(name), bytes);
  }

  private Map<Path, Integer> tree(String name) throws IOException {
    Path top = here.resolve(name);
    Map<Path, Integer> hashes = new TreeMap<>();
    try (Stream<Path> all = Files.walk(top)) {
      for (Path file : all.toList()) {
        hashes.put(
            top.relativize(file),
            Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return hashes;
  }

  private static void assertCopied(JsonNode report, long bytes, int skipped) {
    assertThat(report.path("bytes").asLong()).as("bytes of %s", report).isEqualTo(bytes);
    assertThat(report.path("skipped").asInt(-1)).as("skipped of %s", report).isEqualTo(skipped);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gfs", "fs"})
  void aFolderComesBackAsItWas(String system) throws IOException {
    for (int i = 0; i < 40; i++) {
      write("tree/%s/%s".formatted(i % 3, i), i % 10 == 9 ? (1 << 20) + i : i * 100);
    }
    Files.createDirectory(here.resolve("tree/empty"));
    JsonNode put = json(system + " put -r ~/tree @");
    assertThat(put.findValuesAsText(system.equals("gfs") ? "path" : "to")).hasSize(45).isSorted();
    assertThat(put.has("skipped")).isFalse();
    troupe(0, system + " get -r --parallel 16 @ ~/back");
    assertThat(tree("back")).isEqualTo(tree("tree"));
  }

  @Test
  void aRefusedFileOfABatchFailsTheCopyAndCostsNoOther() throws IOException {
    for (int i = 10; i < 50; i++) {
      write("tree/" + i, i);
    }
    troupe(0, "gfs put ~/tree/11 @/12");
    assertThat(troupe(1, "gfs put -r -T ~/tree @")).contains("/12 is there already");
    assertThat(json("gfs stat @/11 @/12 @/13").findValuesAsText("length"))
        .containsExactly("11", "11", "13");
  }

  /** Runs commands through a socket that hands each call to the node's, and tells their names. */
  private List<String> relayed(String losesAnswerOf, Runnable commands) throws IOException {
    Place node = ClusterFile.read(data).orElseThrow().places().get(0);
    Path socket = NodeSocket.path(node.data().resolve("gfs-socket"), node.name(), node.http());
    Path moved = Files.move(socket.getParent(), node.data().resolve("moved"));
    List<String> answered = new CopyOnWriteArrayList<>();
    try (SocketClient real =
        SocketClient.to(moved.resolve(socket.getFileName()), SocketClient.LIMITS).orElseThrow()) {
      NodeSocket relay =
          NodeSocket.open(
              socket,
              8,
              GfsCalls.Trusted.class,
              call -> {
                CompletionStage<?> answer = real.call(call).orElseThrow();
                answered.add(call.method().getName());
                return call.method().getName().equals(losesAnswerOf)
                    ? CompletableFuture.failedFuture(new IOException("killed"))
                    : answer;
              });
      try (relay) {
        commands.run();
      }
    } finally {
      Files.move(moved, socket.getParent());
    }
    return answered;
  }

  @ParameterizedTest
  @ValueSource(strings = {"put", "rename", "readAt", "delete"})
  @EnabledOnOs(value = OS.LINUX, disabledReason = "temporary folders elsewhere have long paths")
  void aCallWhoseAnswerIsLostWithItsNodeTakesEffectOnce(String lost) throws IOException {
    Path file = write("a", 100);
    troupe(0, "gfs put ~/a @-first"); // a new node may take longer than a command waits for it

    List<String> lines = List.of("put ~/a @/a", "mv @/a @/b", "get @/b ~/b", "rm @/b");
    assertThat(relayed(lost, () -> lines.forEach(line -> troupe(0, "gfs " + line))))
        .containsSubsequence("put", "rename", "readAt", "delete");
    assertThat(here.resolve("b")).hasSameBinaryContentAs(file);
    assertThat(troupe(0, "gfs ls @")).isEmpty();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "temporary folders elsewhere have long paths")
  void aNodeAnswersReadsAsTheCommandsOwnWorkstationDoesAndThenUnmounts() throws IOException {
    Files.writeString(Files.createDirectories(here.resolve("t/deep")).resolve("small"), "text");
    Files.write(here.resolve("t/large"), new byte[(256 << 10) + 1]);
    Files.createFile(here.resolve("t/empty"));
    Files.createSymbolicLink(here.resolve("t/link"), Path.of("deep"));
    troupe(0, "fs put -r ~/t /thin");
    KnownCluster cluster = KnownCluster.of(ClusterFile.read(data).orElseThrow());
    try (var node = SocketWorkstation.of(cluster, Duration.ofMinutes(1)).orElseThrow()) {
      assertThat(node.list("/thin").orElseThrow()).hasSize(4);
      assertThat(node.find("/thin/none").orElseThrow()).isEmpty();
      assertThat(node.read("/thin/link/small").orElseThrow().utf8String()).isEqualTo("text");
      assertThat(node.read("/thin/empty").orElseThrow().size()).isZero();
      assertThat(node.read("/thin/large")).isEmpty();
    }
    Await.until(() -> workstations() == 0);

    List<String> borrowed = reads();
    Path sockets = cluster.places().get(0).data().resolve("fs-socket");
    Path moved = Files.move(sockets, data.resolve("moved"));
    try {
      assertThat(SocketWorkstation.of(cluster, Duration.ofMinutes(1))).isEmpty();
      assertThat(reads()).isEqualTo(borrowed);
    } finally {
      Files.move(moved, sockets);
    }
    troupe(0, "fs rm -r /thin");
  }

  private List<String> reads() {
    return List.of(
        troupe(0, "fs ls -r /thin"),
        troupe(0, "fs ls thin/link /thin/../thin/deep/ /thin/l* --json"),
        troupe(0, "fs stat /thin/link /thin/large --json"),
        troupe(1, "fs ls /thin/none"),
        troupe(1, "fs ls /thin/empty/below"),
        troupe(1, "fs cat /thin/deep"));
  }

  private static int workstations() {
    return new StatusClient()
        .ask(nodes.places()).stream()
            .mapToInt(node -> node.services().at("/frangipani/locks/workstations").asInt(-1))
            .max()
            .orElseThrow();
  }

  @Test
  void aForcedCopyOfADeltaTableAddsVersionsAndChangesNone() throws IOException {
    String entry = "t/_delta_log/0000000000000000000%d.json";
    write(entry.formatted(0), 5);
    troupe(0, "gfs put -r ~/t @/t");
    write(entry.formatted(1), 7);
    assertCopied(json("gfs put -r -f -T ~/t @/t"), 7, 1);

    write(entry.formatted(1), 8);
    assertThat(troupe(1, "gfs put -r -f -T ~/t @/t")).contains("a committed version");
    assertThat(troupe(1, "gfs mv -f @/%s @/%s".formatted(entry.formatted(0), entry.formatted(1))))
        .contains("a committed version");
  }

  /** The source has a folder of its own name, as many projects have. */
  @ParameterizedTest
  @ValueSource(strings = {"gfs", "fs"})
  void theSameCommandWithResumeCopiesWhatIsMissing(String system) throws IOException {
    write("tree/whole", (2 << 20) + 1);
    write("tree/tree/empty", 0);
    write("tree/tree/missing", 7);
    troupe(0, system + " put -r ~/tree @/tree");
    troupe(0, system + " rm @/tree/tree/missing");
    assertCopied(json(system + " put -r ~/tree @/tree --resume"), 7, 2);

    troupe(0, system + " get -r @/tree ~/back");
    Files.delete(here.resolve("back/tree/missing"));
    assertCopied(json(system + " get -r @/tree ~/back --resume"), 7, 2);
    assertThat(tree("back")).isEqualTo(tree("tree"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"gfs", "fs"})
  void aCopyIntoAnExistingFolderIsResumedThere(String system) throws IOException {
    write("tree/first", 5);
    troupe(0, system + " mkdir @/other");
    assertThat(troupe(2, system + " put -r --resume ~/tree @")).contains("cannot tell", "-T");
    troupe(0, system + " put -r ~/tree @");
    write("tree/second", 3);
    assertCopied(json(system + " put -r --resume ~/tree @"), 3, 1);
    assertCopied(json(system + " get -r --resume @/tree ~"), 0, 2);

    troupe(0, system + " put -r -T ~/tree @");
    write("back/other", 1);
    troupe(0, system + " get -r -T @/tree ~/back");
    troupe(0, system + " stat @/second");
    assertThat(here.resolve("back/second")).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {"gfs", "fs"})
  void resumeReplacesNoFileInAFolderThatOnlyLooksLikeTheCopy(String system) throws IOException {
    write("tree/README", 5);
    write("backup/README", 9);
    troupe(0, system + " put -r ~/tree @/tree");
    troupe(0, system + " put -r ~/backup @/backup");

    assertThat(troupe(2, system + " put -r -f --resume ~/tree @/backup")).contains("cannot tell");
    assertThat(troupe(2, system + " get -r -f --resume @/tree ~/backup")).contains("cannot tell");
    assertThat(here.resolve("backup/README")).hasSize(9);
    assertCopied(json(system + " put -r -f -T --resume ~/tree @/backup"), 5, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gfs", "fs"})
  void aChangedFileIsNotWholeAndNeedsForce(String system) throws IOException {
    int length = (1 << 20) + 9;
    Path file = write("file", length);
    troupe(0, system + " put ~/file @/file");
    troupe(0, system + " get @/file ~/back");
    FileTime time = Files.getLastModifiedTime(file);
    byte[] changed = Files.readAllBytes(file);
    changed[length - 1] ^= 1;
    Files.setLastModifiedTime(Files.write(file, changed), time);

    assertThat(troupe(1, system + " put --resume ~/file @/file")).contains("/file");
    assertCopied(json(system + " put --resume -f ~/file @/file"), length, 0);
    assertThat(troupe(1, system + " get --resume @/file ~/back")).contains("-f");
    assertCopied(json(system + " get --resume -f @/file ~/back"), length, 0);
    assertThat(here.resolve("back")).hasBinaryContent(changed);

    Files.write(here.resolve("back"), Arrays.copyOf(changed, 1 << 20));
    assertCopied(json(system + " get --resume -f @/file ~/back"), length, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gfs", "fs"})
  void resumeDeletesOnlyTheDraftsOfItsOwnTargets(String system) throws IOException {
    write("tree/file", 5);
    troupe(0, system + " put -r ~/tree @");
    Path back = Files.createDirectory(here.resolve("back"));
    Path left = Files.writeString(DraftNames.newDraft(back.resolve("file")), "half");
    Path foreign = Files.writeString(DraftNames.newDraft(back.resolve("another")), "half");
    assertCopied(json(system + " get -r --resume @ ~/back"), 5, 0);
    assertThat(left).doesNotExist();
    assertThat(foreign).exists();
  }

  @Test
  void resumeDeletesDraftsInFrangipaniAndComparesLinksAsLinks() throws IOException {
    write("tree/a", 0);
    write("tree/b", 0);
    Path link = Files.createSymbolicLink(here.resolve("tree/link"), Path.of("a"));
    Path draft = Files.writeString(DraftNames.newDraft(here.resolve("tree/a")), "half");
    troupe(0, "fs put -r ~/tree @");
    Files.delete(draft);
    assertCopied(json("fs put -r --resume ~/tree @"), 0, 3);
    assertThat(troupe(0, "fs ls @")).doesNotContain(".part");

    Files.delete(link);
    Files.createSymbolicLink(link, Path.of("b"));
    assertThat(troupe(1, "fs put -r --resume ~/tree @")).contains("/link exists");
    assertThat(troupe(1, "fs put --resume ~/tree/a @/link")).contains("/link exists");
    assertThat(troupe(1, "fs get --resume @/a ~/tree/link")).contains("/link exists");
  }

  @Test
  void aFileOfRecordsIsWholeUntilItGetsAnotherRecord() throws IOException {
    write("record", 6);
    troupe(0, "gfs append ~/record @/log");
    troupe(0, "gfs get @/log ~/log");
    assertCopied(json("gfs get --resume @/log ~/log"), 0, 1);
    troupe(0, "gfs append ~/record @/log");
    assertCopied(json("gfs get --resume -f @/log ~/log"), 12, 0);
    write("log", 13);
    assertCopied(json("gfs get --resume -f @/log ~/log"), 12, 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"@/tree", "@/"})
  void aPlainSecondTryOfGfsGoesOnWhereTheFirstStopped(String target) throws IOException {
    write("tree/a", 5);
    write("tree/in/b", 7);
    troupe(0, "gfs put -r ~/tree " + target);
    troupe(0, "gfs rm -r @/tree/in");
    assertCopied(json("gfs put -r ~/tree " + target), 7, 1);
    troupe(0, "gfs get -r @/tree ~/back");
    assertThat(tree("back")).isEqualTo(tree("tree"));
  }

  @Test
  void aPlainSecondTryReplacesNothingAndTakesNoOtherFolderForTheCopy() throws IOException {
    write("tree/README", 5);
    write("tree/same", 3);
    write("other/README", 9);
    troupe(0, "gfs put ~/other/README ~/tree/same @/");
    troupe(0, "gfs put -r ~/tree @");
    assertThat(json("gfs stat @/tree/README").findValuesAsText("length")).containsExactly("5");

    write("tree/README", 6);
    assertThat(troupe(1, "gfs put -r ~/tree @")).contains("/tree/README is there already");
  }

  @Test
  void aSecondTryThatFindsNoWholeFileSaysWhereItCopiesTo() throws IOException {
    write("tree/in/a", 5);
    troupe(0, "gfs put -r ~/tree @/x");
    assertThat(err.toString()).doesNotContain("-T");
    troupe(0, "gfs rm @/x/in/a");
    troupe(0, "gfs put -r ~/tree @/x");
    assertThat(err.toString()).contains("/x exists, so the copy goes into it", "add -T");
    troupe(0, "gfs put -r -T ~/tree @/x");
    troupe(0, "gfs stat @/x/in/a @/x/tree/in/a");
  }

  @Test
  void gfsAppendsToAPlainFileAndLeavesItsSnapshotAlone() throws IOException {
    Files.writeString(here.resolve("a"), "a");
    Files.writeString(here.resolve("b"), "b");
    assertThat(json("gfs append --plain ~/a ~/b @/file").path("length").asInt()).isEqualTo(2);
    assertThat(json("gfs snapshot @/file @/copy").path("to").asText()).endsWith("/copy");
    assertThat(json("gfs append ~/a @/file").path("length").asInt()).isEqualTo(3);

    assertThat(troupe(1, "gfs append ~/b ~/missing @/file")).contains("missing");
    assertThat(troupe(1, "gfs snapshot @/file @/copy")).contains("/copy is there already");
    assertThat(troupe(2, "gfs append --plain --lines ~/a @/file")).contains("--lines");
    troupe(0, "gfs get @/file @/copy ~");
    assertThat(here.resolve("file")).hasContent("aba");
    assertThat(here.resolve("copy")).hasContent("ab");
  }

  @Test
  void gfsCopiesSourcesOfOneNameInTheirOrder() throws IOException {
    Path slow = write("a/file", 3 << 20);
    Path quick = write("b/file", 1);
    troupe(0, "gfs put -r ~/a ~/b @");
    troupe(1, "gfs get @/*/file ~/back");
    assertThat(here.resolve("back/file")).hasSameBinaryContentAs(slow);
    troupe(0, "gfs get -f @/*/file ~/back");
    assertThat(here.resolve("back/file")).hasSameBinaryContentAs(quick);
    assertThat(troupe(2, "gfs get -f --resume @/*/file ~/back")).contains("same target");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gfs", "fs"})
  void namesAreListedMovedAndDeleted(String system) throws IOException {
    write("a1", 1234);
    write("a2", 0);
    troupe(0, system + " put ~/a1 ~/a2 @/");
    troupe(0, system + " mkdir @/old");
    assertThat(json(system + " mv @/a? @/old").path("moved")).hasSize(2);
    String columns = system.equals("gfs") ? "plain    1" : "file   0[0-7]{3}";
    assertThat(troupe(0, system + " ls -r @").lines())
        .hasSize(3)
        .element(1)
        .asString()
        .matches(columns + " {11}1,234  [-0-9]{10} \\d\\d:\\d\\d  /.*/old/a1");
    assertThat(troupe(0, system + " stat @/old/a1")).contains("length       1234");

    assertThat(troupe(2, system + " rm @/old/a1 @/old")).contains("-r deletes");
    assertThat(json(system + " ls @/old").path("files"))
        .as("fs checks all paths first, and gfs goes as far as it can")
        .hasSize(system.equals("gfs") ? 1 : 2);
    assertThat(json(system + " rm -r -f @/missing @/o*").path("deleted")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gfs", "fs"})
  void wrongOptionsAreRefused(String system) {
    assertThat(troupe(2, system + " put --parallel 0 ~ @")).contains("1 to 16");
    assertThat(troupe(2, system + " put --parallel 17 ~ @")).contains("1 to 16");
    assertThat(troupe(2, system + " put -T ~/a ~/b @")).contains("one source");
    String foreign = system.equals("gfs") ? "--sparse" : "--replication=1";
    assertThat(troupe(2, system + " put " + foreign + " ~ @")).contains("Unknown option");
  }
}
