package dev.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.cli.TroupeCommand;
import dev.troupe.app.ops.Json;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code backup --all} from one node in this JVM, and {@code restore} into another. */
@Tag("slow")
class FolderBackupTest {
  private static final int CHUNK = 100_000;

  @TempDir Path here;
  private Path data;
  private NodesInThisJvm nodes;

  private void startAnew(String name) throws Exception {
    stop();
    data = Files.createDirectory(here.resolve(name));
    NodesInThisJvm.configure(
        data, "troupe.node.roles = [store, gfs, frangipani]\ntroupe.gfs.replication = 1");
    nodes = new NodesInThisJvm(data, 1, AllServices::start);
    nodes.remember();
  }

  @AfterEach
  void stop() throws Exception {
    if (nodes != null) {
      nodes.stop();
    }
  }

  /** Returns the standard output of a success, and the standard error of a failure. */
  private String troupe(int status, String line) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] words =
        Stream.concat(
                Stream.of(line.split(" ")).map(word -> word.replace("~", here.toString())),
                Stream.of("--data=" + data))
            .toArray(String[]::new);
    assertThat(
            TroupeCommand.commandLine()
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

  private Gfs gfs() {
    return GfsNode.get(nodes.system(0)).client();
  }

  private Path fs(String path) {
    return FrangipaniNode.get(nodes.system(0)).files().getPath(path);
  }

  private void syncFs() {
    FrangipaniNode.get(nodes.system(0)).client().await(fs -> fs.sync());
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  private static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    return bytes;
  }

  private List<Path> pieces(String service) throws IOException {
    try (Stream<Path> all = Files.walk(here.resolve("bak/" + service + "/pieces"))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private void fill() throws IOException {
    troupe(0, "kv put key value");
    Files.write(here.resolve("large"), bytes(5 * CHUNK + 7));
    troupe(0, "gfs put --chunk-size " + CHUNK + " ~/large /in/large");
    await(gfs().writeString("/in/empty", ""));
    await(gfs().writeString("/gone", "soon"));
    await(gfs().mkdirs("/in/folder"));
    await(gfs().setOwner("/in/large", "ann", "staff"));
    await(gfs().setPermission("/in/large", 0640));
    for (String record : List.of("one", "", "two")) {
      await(gfs().append("/log", ByteString.fromString(record)));
    }
    Files.createDirectory(fs("/dir"));
    Files.write(fs("/dir/file"), bytes(CHUNK));
    Files.writeString(fs("/dir/edited"), "before");
    Files.createLink(fs("/hard"), fs("/dir/file"));
    Files.createSymbolicLink(fs("/soft"), fs("dir/file"));
    try (FileChannel sparse =
        FileChannel.open(fs("/sparse"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      sparse.write(ByteBuffer.wrap(bytes(3)), 5 << 20);
    }
    Files.setLastModifiedTime(fs("/dir/edited"), FileTime.fromMillis(7_000));
    Files.setPosixFilePermissions(fs("/dir"), PosixFilePermissions.fromString("r-x------"));
    syncFs();
  }

  private void change() throws IOException {
    Files.write(here.resolve("more"), bytes(10));
    troupe(0, "gfs append ~/more /in/large");
    await(gfs().rename("/in", "/moved", false));
    await(gfs().delete("/gone", false));
    await(gfs().append("/log", ByteString.fromString("three")));
    // Neither the length nor the time of modification shows this change.
    Files.writeString(fs("/dir/edited"), "after!");
    Files.setLastModifiedTime(fs("/dir/edited"), FileTime.fromMillis(7_000));
    syncFs();
  }

  @Test
  void laterBackupsCopyOnlyWhatIsNewAndTheLastOneIsRestored() throws Exception {
    startAnew("old");
    fill();
    JsonNode first = json("backup --all ~/bak");
    assertThat(first.at("/gfs/copiedBytes").asLong()).isGreaterThan(5 * CHUNK);
    assertThat(first.at("/frangipani/copiedBytes").asLong()).isBetween((long) CHUNK, 2L * CHUNK);
    assertThat(first.at("/store/keys").asLong()).isEqualTo(1);
    assertThat(json("backup --all ~/bak").findValuesAsText("copiedBytes"))
        .containsExactly("0", "0");

    change();
    String leftOver = "troupe-backup-" + Files.readString(here.resolve("bak/troupe-backup"));
    troupe(0, "gfs snapshot /moved /." + leftOver);
    troupe(0, "gfs snapshot /moved /.troupe-backup-of-another");
    await(gfs().writeString("/.mapreduce/job-1/job.jar", "of a running job"));
    troupe(0, "fs snapshot create " + leftOver);
    JsonNode third = json("backup --all ~/bak");
    assertThat(third.at("/gfs/copiedBytes").asLong()).isBetween(17L, 200L);
    assertThat(third.at("/frangipani/copiedBytes").asLong()).isBetween(6L, 100L);
    assertThat(pieces("gfs")).hasSize(7);
    assertThat(pieces("frangipani")).hasSize(3);
    assertThat(troupe(0, "gfs ls /") + troupe(0, "fs snapshot list")).doesNotContain(leftOver);
    FileStatus large = await(gfs().stat("/moved/large"));

    startAnew("new");
    refusesDamageAndFilesInTheWay();
    assertThat(troupe(0, "restore --resume ~/bak")).contains("the store has 1 now");
    assertGfsIsBack(large);
    assertFrangipaniIsBack();
  }

  private void refusesDamageAndFilesInTheWay() throws IOException {
    assertThat(troupe(2, "backup --all ~")).contains("neither an empty folder");
    assertThat(troupe(0, "restore --check ~/bak").lines()).hasSize(3);
    for (Path file : List.of(pieces("frangipani").get(0), here.resolve("bak/gfs/files.json.gz"))) {
      byte[] good = Files.readAllBytes(file);
      byte[] bad = good.clone();
      bad[bad.length - 6] ^= 1;
      Files.write(file, bad);
      assertThat(troupe(1, "restore ~/bak")).contains(file.toString(), "nothing was written");
      Files.write(file, good);
    }
    Files.createDirectory(fs("/dir"));
    assertThat(troupe(1, "restore ~/bak")).contains("frangipani has /dir already");
    assertThat(await(gfs().list("/"))).isEmpty();
    troupe(0, "restore --only gfs ~/bak");
    await(gfs().delete("/moved/large", false));
  }

  private void assertGfsIsBack(FileStatus large) throws IOException {
    assertThat(json("gfs ls -r /").findValuesAsText("path"))
        .containsExactlyInAnyOrder(
            "/log", "/moved", "/moved/empty", "/moved/folder", "/moved/large");
    troupe(0, "gfs get /moved/large ~/back");
    assertThat(Files.readAllBytes(here.resolve("back")))
        .isEqualTo(
            ByteBuffer.allocate(5 * CHUNK + 17).put(bytes(5 * CHUNK + 7)).put(bytes(10)).array());
    FileStatus restored = await(gfs().stat("/moved/large"));
    assertThat(restored.attributes()).isEqualTo(new FileAttributes("ann", "staff", 0640, 0));
    assertThat(restored.modifiedMillis()).isEqualTo(large.modifiedMillis());
    assertThat(restored.chunkSize()).isEqualTo(CHUNK);
    assertThat(
            await(
                gfs()
                    .records("/log")
                    .map(ByteString::utf8String)
                    .runWith(Sink.<String>seq(), nodes.system(0))))
        .containsExactly("one", "", "two", "three");
  }

  private void assertFrangipaniIsBack() throws IOException {
    assertThat(Files.readAllBytes(fs("/soft"))).isEqualTo(bytes(CHUNK));
    assertThat(Files.isSymbolicLink(fs("/soft"))).isTrue();
    assertThat(Files.isSameFile(fs("/hard"), fs("/dir/file"))).isTrue();
    assertThat(Files.readString(fs("/dir/edited"))).isEqualTo("after!");
    assertThat(Files.getLastModifiedTime(fs("/dir/edited")).toMillis()).isEqualTo(7_000);
    assertThat(Files.readAllBytes(fs("/sparse"))).hasSize((5 << 20) + 3).endsWith(bytes(3));
    assertThat(Files.getPosixFilePermissions(fs("/dir")))
        .isEqualTo(PosixFilePermissions.fromString("r-x------"));
  }
}
