package dev.troupe.app.node.services;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.frangipani.Copy;
import dev.troupe.app.frangipani.FileTrees;
import dev.troupe.app.frangipani.FsConnection;
import dev.troupe.app.gfs.Progress;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.frangipani.FileKind;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.NameBytes;
import dev.troupe.frangipani.WorkstationStatus;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.frangipani.vfs.SpecialCalls;
import dev.troupe.testing.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.SequenceInputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code troupe fs} on two nodes in this JVM. The masters are pinned to the one without the role.
 */
@Tag("slow")
@Tag("frangipani")
@Tag("cluster")
class FsCommandsTest {
  @TempDir static Path data;
  private static NodesInThisJvm nodes;
  @TempDir Path here;

  @BeforeAll
  static void start() {
    NodesInThisJvm.configure(
        data,
        """
        troupe.gfs.master-node = n1
        troupe.node.members { n1.roles = [gfs], n2.roles = [store, gfs, frangipani] }
        """);
    nodes = new NodesInThisJvm(data, 2, AllServices::start);
    nodes.remember();
  }

  @AfterAll
  static void stop() throws Exception {
    nodes.stop();
  }

  /**
   * Returns the standard output of a success, and the standard error of a failure. {@code ~} stands
   * for this test's local folder.
   */
  private String troupe(int status, String line) {
    return troupe(status, line, new StringWriter());
  }

  private String troupe(int status, String line, StringWriter err) {
    StringWriter out = new StringWriter();
    String[] words =
        Stream.concat(
                Stream.of(line.split(" ")).map(word -> word.replace("~", here.toString())),
                Stream.of("--data=" + data))
            .toArray(String[]::new);
    assertThat(MainInThisJvm.run(new PrintWriter(out, true), new PrintWriter(err, true), words))
        .as("%s: %s%s", line, out, err)
        .isEqualTo(status);
    return (status == 0 ? out : err).toString();
  }

  private JsonNode json(String line) throws IOException {
    return Json.MAPPER.readTree(troupe(0, line + " --json"));
  }

  @Test
  void aSnapshotKeepsATreeThatIsMovedAndDeleted() throws IOException {
    byte[] endsInAHole = new byte[3 << 20];
    endsInAHole[7] = 1;
    Files.write(Files.createDirectories(here.resolve("tree/deep")).resolve("large"), endsInAHole);
    Files.setPosixFilePermissions(
        Files.writeString(here.resolve("tree/run"), "x"),
        PosixFilePermissions.fromString("rwx------"));
    Files.createSymbolicLink(here.resolve("tree/link"), Path.of("deep"));
    troupe(0, "fs put -r --sparse ~/tree /new/");
    troupe(0, "fs snapshot create before");
    troupe(0, "fs mv /new/t*/[lr]* /new");
    assertThat(json("fs ls -r /new").findValuesAsText("path"))
        .containsExactly(
            "/new/link", "/new/run", "/new/tree", "/new/tree/deep", "/new/tree/deep/large");
    assertThat(troupe(2, "fs rm /new")).contains("-r deletes");
    troupe(0, "fs rm -r /new");
    assertThat(troupe(1, "fs stat /new")).contains("/new: No such file");

    troupe(0, "fs get -r --snapshot before /new/tree ~/back");
    assertThat(Files.readAllBytes(here.resolve("back/deep/large"))).isEqualTo(endsInAHole);
    assertThat(here.resolve("back/run")).hasContent("x").isExecutable();
    assertThat(Files.readSymbolicLink(here.resolve("back/link"))).hasToString("deep");
    assertThat(json("fs df").path("usedBytes").asLong()).isBetween(1L, 2L << 20);
    troupe(0, "fs snapshot delete before");
    assertThat(json("fs fsck").path("clean").asBoolean()).isTrue();
    assertThat(json("fs snapshot list").path("snapshots")).isEmpty();
  }

  @Test
  void aPrivateFolderAndAReplacedFileKeepTheirModes() throws IOException {
    Path folder = Files.createDirectory(here.resolve("private"));
    Path file = Files.writeString(folder.resolve("file"), "x");
    Files.setAttribute(folder, "unix:mode", 0700);
    Files.setAttribute(file, "unix:mode", 0666);
    troupe(0, "fs put -r ~/private /modes/");
    troupe(0, "fs get -r /modes/private ~/back");
    troupe(0, "fs get -f /modes/private/file ~/private");
    assertThat(Files.getPosixFilePermissions(here.resolve("back")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-rw-rw-"));
  }

  @Test
  void namesThatAreNotUtf8KeepTheirBytesBothWays() throws IOException {
    URI folder = Files.createDirectory(here.resolve("latin")).toUri();
    Files.writeString(Path.of(URI.create(folder + "caf%E9")), "one");
    Files.writeString(Path.of(URI.create(folder + "caf%E8")), "two");
    troupe(0, "fs put -r ~/latin /latin");
    assertThat(troupe(0, "fs ls /latin")).contains("/latin/caf\\udce8", "/latin/caf\\udce9");
    troupe(0, "fs get -r /latin ~/back");
    assertThat(Path.of(URI.create(here.toUri() + "back/caf%E9"))).hasContent("one");
    assertThat(Path.of(URI.create(here.toUri() + "back/caf%E8"))).hasContent("two");
    troupe(0, "fs rm -r /latin");
  }

  @Test
  void aCopyLeavesSocketsOutAndRefusesAFifo() throws IOException {
    FrangipaniNode node = FrangipaniNode.get(nodes.system(1));
    SpecialCalls calls = new SpecialCalls(node.client());
    Files.writeString(Files.createDirectory(node.files().getPath("/gpg")).resolve("key"), "mine");
    node.client().await(fs -> calls.mknod("/gpg/agent", FileKind.SOCKET, 0600, 0));

    StringWriter notes = new StringWriter();
    troupe(0, "fs get -r /gpg ~/gpg", notes);
    assertThat(notes.toString()).contains("/gpg/agent is a socket");
    assertThat(FileTrees.children(here.resolve("gpg"))).containsExactly(here.resolve("gpg/key"));

    node.client().await(fs -> calls.mknod("/gpg/pipe", FileKind.FIFO, 0600, 0));
    assertThat(troupe(1, "fs get -r /gpg ~/again")).contains("/gpg/pipe is a FIFO", "cp -a");
    troupe(0, "fs rm -r /gpg");
  }

  @Test
  void aRestoreBringsBackDevicesAttributesNamesAndHoles() throws IOException {
    FrangipaniNode node = FrangipaniNode.get(nodes.system(1));
    SpecialCalls calls = new SpecialCalls(node.client());
    String latin = NameBytes.decode(new byte[] {(byte) 0xE9});
    Map<String, ByteString> xattrs = Map.of("user." + latin, ByteString.fromInts(0, 255));
    Path home = Files.createDirectory(node.files().getPath("/home"));
    try (FileChannel sparse = FileChannel.open(home.resolve(latin), CREATE, WRITE)) {
      sparse.write(ByteBuffer.wrap(new byte[] {1}), 3 << 16);
    }
    node.client().await(fs -> calls.mknod("/home/disk", FileKind.BLOCK_DEVICE, 0640, 0x801));
    node.client().await(fs -> calls.addXattrs("/home", xattrs));
    node.client().await(fs -> calls.addXattrs("/home/" + latin, xattrs));
    node.client().await(fs -> fs.sync());
    troupe(0, "backup --only frangipani ~/bak");
    troupe(0, "restore ~/bak --path /home --to /back");
    Files.copy(node.files().getPath("/back/disk"), home.resolve("copy"));

    assertThat(Files.readAttributes(home.resolve("copy"), "unix:mode,rdev,isOther"))
        .isEqualTo(Map.of("mode", 060640, "rdev", 0x801L, "isOther", true));
    assertThat(node.client().await(fs -> fs.stat("/back/" + latin, false)).allocated()).isOne();
    for (String path : List.of("/back", "/back/" + latin)) {
      Map<String, ByteString> found = node.client().await(fs -> calls.xattrs(path, false));
      assertThat(found).isEqualTo(xattrs);
    }
    troupe(0, "fs rm -r /home /back");
  }

  @Test
  void anEmptyPathIsNotTheWorkingDirectory() {
    assertThat(troupe(2, String.join(" ", "fs put", "", "/unset"))).contains("a path is empty");
  }

  @Test
  void aFailedPutLeavesTheOldFileAndNoDraft() throws IOException {
    Files.writeString(here.resolve("file"), "old");
    troupe(0, "fs put ~/file /kept/");
    assertThat(troupe(1, "fs put ~/file /kept")).contains("/kept/file exists");
    InputStream broken = InputStream.nullInputStream();
    broken.close();
    InputStream usual = System.in;
    System.setIn(new SequenceInputStream(new ByteArrayInputStream(new byte[1 << 20]), broken));
    try {
      assertThat(troupe(1, "fs put -f - /kept/file"))
          .contains("cannot copy standard input to /kept/file");
    } finally {
      System.setIn(usual);
    }
    assertThat(json("fs ls /kept").findValuesAsText("length")).containsExactly("3");
  }

  @Test
  void newFilesAreSyncedInBatchesBeforeTheyGetTheirNames() throws IOException {
    Path tree = Files.createDirectory(here.resolve("many"));
    for (int i = 0; i < 300; i++) {
      Files.write(tree.resolve("small" + i), new byte[] {1});
    }
    int large = 4 << 20;
    Files.write(tree.resolve("the-last"), new byte[large]);
    try (FsConnection files = connect()) {
      Copy copy = new Copy(files, new Copy.Options(true, false, false));
      copy.add(tree, files.path("/many"));
      copy.run(unseen());

      WorkstationStatus status = files.client().await(FrangipaniClient::status);
      assertThat(status.dirtyBytes()).as("only names are unwritten").isLessThan(large);
      assertThat(status.writeBacks()).isBetween(2L, 30L);
      assertThat(FileTrees.children(files.path("/many")))
          .hasSize(301)
          .noneMatch(file -> file.toString().endsWith(".part"));
    }
    troupe(0, "fs rm -r /many");
  }

  @Test
  void aFailedPutLeavesNoDraftOfItsBatch() throws IOException {
    Files.writeString(here.resolve("first"), "x");
    Path vanishes = Files.writeString(here.resolve("second"), "x");
    try (FsConnection files = connect()) {
      Copy copy = new Copy(files, new Copy.Options(true, false, false));
      copy.add(here, files.path("/batch"));
      Files.delete(vanishes);
      assertThatThrownBy(() -> copy.run(unseen())).hasMessageContaining("cannot copy " + vanishes);
      assertThat(files.path("/batch")).isEmptyDirectory();
    }
  }

  @Test
  void theOnlyPetalServerShowsItsPortAndIsNotRemoved() {
    troupe(0, "fs mkdir /precious");
    Await.until(() -> second().services().at("/frangipani/usedBytes").asLong() > 0);
    assertThat(troupe(1, "members remove n2")).contains("n2 is not removed", "without voters");
    assertThat(Ports.isFree(Place.LOOPBACK, second().port("sftp"))).isFalse();
  }

  @Test
  void theNodeWithThePinnedMastersIsNotRemoved() {
    assertThat(troupe(1, "members remove n1")).contains("masters are pinned to n1", "--force");
  }

  private static FsConnection connect() {
    return new FsConnection(
        KnownCluster.of(ClusterFile.read(data).orElseThrow()),
        Optional.empty(),
        Duration.ofMinutes(1));
  }

  private static Progress unseen() {
    return new Progress(new PrintWriter(Writer.nullWriter()), 0);
  }

  private static NodeView second() {
    return new StatusClient().ask(nodes.places()).get(1);
  }
}
