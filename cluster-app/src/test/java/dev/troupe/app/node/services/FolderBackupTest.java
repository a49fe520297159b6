package dev.troupe.app.node.services;

import static dev.troupe.testing.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.MainInThisJvm;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.json.Json;
import dev.troupe.app.node.AllServices;
import dev.troupe.app.node.Commands;
import dev.troupe.app.node.NodesInThisJvm;
import dev.troupe.frangipani.cluster.FrangipaniNode;
import dev.troupe.gfs.FileAttributes;
import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.gfs.objects.Condition;
import dev.troupe.gfs.objects.ListQuery;
import dev.troupe.gfs.objects.ObjectKey;
import dev.troupe.gfs.objects.ObjectMetadata;
import dev.troupe.gfs.objects.ObjectStore;
import dev.troupe.gfs.objects.StoredObject;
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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code backup --all} from one node in this JVM, and {@code restore} into another. */
@Tag("slow")
@Tag("backup")
@Tag("cluster")
class FolderBackupTest {
  private static final int CHUNK = 100_000;

  private static final Path PEM =
      Path.of("../foundation/net/src/test/resources/dev/troupe/net/tls").toAbsolutePath();

  @TempDir Path here;
  private Path data;
  private NodesInThisJvm nodes;

  private void startAnew(String name, String settings) throws Exception {
    stop();
    data = Files.createDirectory(here.resolve(name));
    NodesInThisJvm.configure(
        data,
        "troupe.node.roles = [store, gfs, frangipani, zookeeper, mapreduce]\ntroupe.gfs.replication = 1\n"
            + settings);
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
                Stream.of(line.contains("--config") ? "--timeout=30" : "--data=" + data))
            .toArray(String[]::new);
    assertThat(MainInThisJvm.run(new PrintWriter(out, true), new PrintWriter(err, true), words))
        .as("%s: %s%s", line, out, err)
        .isEqualTo(status);
    return (status == 0 ? out : err).toString();
  }

  private JsonNode json(String line) throws IOException {
    return Json.MAPPER.readTree(troupe(0, line + " --json"));
  }

  private double lastGoodBackup() throws Exception {
    return Commands.send(nodes.places().get(0), "GET", "/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("troupe_backup_last_success_seconds "))
        .mapToDouble(line -> Double.parseDouble(line.split(" ", -1)[1]))
        .findFirst()
        .orElseThrow();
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
    troupe(0, "zk create -p /app/config blue");
    Files.writeString(Files.createDirectory(fs("/closed")).resolve("drop"), "secret");
    Files.setPosixFilePermissions(fs("/closed/drop"), PosixFilePermissions.fromString("-w-------"));
    Files.setPosixFilePermissions(fs("/closed"), Set.of());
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
  void aResumedRestoreLeavesNarrowedFoldersNarrow() throws Exception {
    startAnew("one", "");
    await(gfs().writeString("/pay/may", "1"));
    await(gfs().setOwner("/pay", "leaver", "staff"));
    await(gfs().setPermission("/pay", 0777));
    Files.createDirectory(fs("/pay"));
    Files.setPosixFilePermissions(fs("/pay"), PosixFilePermissions.fromString("rwxrwxrwx"));
    syncFs();
    await(gfs().writeString("/over/file", "12"));
    troupe(0, "gfs quota set /over --bytes 1 --files 7");
    troupe(0, "gfs quota set /pay --files 100");
    troupe(0, "backup --only gfs,frangipani ~/bak");
    assertThat(lastGoodBackup()).as("after a backup of some services").isZero();
    troupe(0, "gfs quota set /pay --files 2");
    troupe(0, "gfs quota clear /over");
    await(gfs().deleteForGood("/over", true));
    await(gfs().delete("/pay/may", false));
    await(gfs().setOwner("/pay", "ann", "staff"));
    await(gfs().setPermission("/pay", 0700));
    Files.setPosixFilePermissions(fs("/pay"), PosixFilePermissions.fromString("rwx------"));
    syncFs();

    troupe(0, "restore --resume ~/bak");
    assertThat(json("gfs quota").findValuesAsText("files")).containsExactly("7", "2");
    assertThat(await(gfs().readString("/over/file"))).isEqualTo("12");
    assertThat(await(gfs().stat("/pay/may")).length()).isEqualTo(1);
    assertThat(await(gfs().stat("/pay")).attributes())
        .extracting(it -> it.owner(), it -> it.permission())
        .containsExactly("ann", 0700);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(fs("/pay"))))
        .isEqualTo("rwx------");
  }

  @Test
  void aRestoreMakesMissingFoldersAndLinksNoNameToAnotherFile() throws Exception {
    startAnew("one", "");
    Files.createDirectory(fs("/d"));
    Files.createLink(fs("/d/b"), Files.writeString(fs("/d/a"), "saved"));
    syncFs();
    troupe(0, "backup --only frangipani ~/bak");

    troupe(0, "restore ~/bak --path /d --to /new/er/d");
    assertThat(Files.isSameFile(fs("/new/er/d/a"), fs("/new/er/d/b"))).isTrue();

    Files.delete(fs("/d/a"));
    Files.delete(fs("/d/b"));
    Files.writeString(fs("/d/a"), "other");
    syncFs();
    assertThat(troupe(1, "restore ~/bak --path /d --resume")).contains("is not the saved file");
    assertThat(Files.exists(fs("/d/b"))).isFalse();

    Files.move(fs("/d/a"), fs("/d/other"));
    syncFs();
    troupe(0, "restore ~/bak --path /d --resume");
    assertThat(Files.readString(fs("/d/b"))).isEqualTo("saved");
  }

  @Test
  void laterBackupsCopyOnlyWhatIsNewAndTheLastOneIsRestored() throws Exception {
    startAnew("old", "");
    fill();
    long began = Instant.now().getEpochSecond();
    JsonNode first = json("backup --all ~/bak");
    assertThat((long) lastGoodBackup()).isBetween(began, Instant.now().getEpochSecond());
    assertThat(first.at("/gfs/copiedBytes").asLong()).isGreaterThan(5 * CHUNK);
    assertThat(first.at("/frangipani/copiedBytes").asLong()).isBetween((long) CHUNK, 2L * CHUNK);
    assertThat(first.at("/store/keys").asLong()).isEqualTo(1);
    assertThat(json("backup --all ~/bak").findValuesAsText("copiedBytes")).startsWith("0", "0");
    assertThat(first.path("leftOut").fieldNames()).toIterable().containsExactly("mapreduce");

    change();
    String leftOver = "troupe-backup-" + Files.readString(here.resolve("bak/troupe-backup"));
    troupe(0, "gfs snapshot /moved /." + leftOver);
    troupe(0, "gfs snapshot /moved /.troupe-backup-of-another");
    await(gfs().writeString("/.mapreduce/job-1/job.jar", "of a running job"));
    troupe(0, "fs snapshot create " + leftOver);
    JsonNode third = json("backup --all ~/bak");
    assertThat(third.at("/gfs/copiedBytes").asLong()).isBetween(17L, 200L);
    assertThat(third.at("/frangipani/copiedBytes").asLong()).isBetween(6L, 100L);
    assertThat(pieces("gfs")).hasSize(10);
    assertThat(pieces("frangipani")).hasSize(5);
    assertThat(troupe(0, "gfs ls /") + troupe(0, "fs snapshot list")).doesNotContain(leftOver);
    FileStatus large = await(gfs().stat("/moved/large"));

    restoresOnePath();
    keepsGenerations();
    troupe(0, "backup ~/keys.bak");
    troupe(0, "zk backup ~/tree.bak");
    troupe(0, "backup --all ~/flat");
    flatten();

    startAnew("new", "");
    anEmptyClusterReplacesNothing();
    refusesDamageAndFilesInTheWay();
    assertThat(troupe(0, "restore --resume ~/bak")).contains("the store has 1 now");
    assertGfsIsBack(large);
    assertFrangipaniIsBack();
    assertThat(troupe(0, "zk ls /app")).contains("config");
    backupsGoOnAfterTheRestore();
  }

  private List<String> generations(String folder) throws IOException {
    return json("backup --list ~/" + folder).findValuesAsText("generation");
  }

  private void restoresOnePath() throws IOException {
    assertThat(troupe(1, "restore ~/bak --path /gone")).contains("has no /gone");
    assertThat(troupe(1, "restore ~/bak --generation 9")).contains("only [1, 2, 3]");
    troupe(0, "restore ~/bak --generation 2 --path /in/empty");
    assertThat(await(gfs().list("/in"))).hasSize(1);
    troupe(0, "restore ~/bak --generation 1 --path /gone --to /in/back");
    assertThat(await(gfs().readString("/in/back"))).isEqualTo("soon");
    await(gfs().delete("/in", true));

    assertThat(troupe(1, "restore ~/bak --path /dir/edited")).contains("already");
    troupe(0, "restore ~/bak --generation 1 --path /dir/edited --to /dir/former");
    assertThat(Files.readString(fs("/dir/former"))).isEqualTo("before");
    for (String link : List.of("/hard", "/dir/file")) {
      troupe(0, "restore ~/bak --to /alone --path " + link);
      assertThat(Files.readAllBytes(fs("/alone"))).isEqualTo(bytes(CHUNK));
      Files.delete(fs("/alone"));
    }
    syncFs();

    assertThat(troupe(1, "restore ~/bak --path /app")).contains("zookeeper has 2");
    troupe(0, "zk rm -r /app");
    troupe(0, "restore ~/bak --path /app/config");
  }

  private void keepsGenerations() throws IOException {
    try (FileChannel mark =
        FileChannel.open(here.resolve("bak/troupe-backup"), StandardOpenOption.WRITE)) {
      mark.lock();
      assertThat(troupe(1, "backup --all ~/bak")).contains("another command");
    }
    Path killed = Files.createDirectories(here.resolve("bak/generations/4.part"));
    Files.writeString(killed.resolve("craq.gz"), "half");
    assertThat(generations("bak")).containsExactly("1", "2", "3");
    troupe(0, "backup --all --keep 2 ~/bak");
    assertThat(generations("bak")).containsExactly("3", "4");
    assertThat(pieces("gfs")).hasSize(7);
    troupe(0, "backup --delete 4 ~/bak");
    assertThat(pieces("frangipani")).hasSize(4);
    assertThat(troupe(1, "backup --delete 3 ~/bak")).contains("the only one");
    troupe(0, "restore --check ~/bak/store.bak");
  }

  /** Leaves the layout of release 0.3. */
  private void flatten() throws IOException {
    for (String name :
        List.of(
            "generations",
            "zookeeper.gz",
            "gfs/files.json.gz.part",
            "frangipani/files.json.gz.part")) {
      Disk.deleteTree(here.resolve("flat").resolve(name));
    }
  }

  private void anEmptyClusterReplacesNothing() throws IOException {
    assertThat(troupe(1, "backup --all ~/bak")).contains("another cluster");
    assertThat(troupe(1, "backup --all ~/flat")).contains("another cluster");
    assertThat(troupe(1, "backup ~/keys.bak")).contains("has 1 keys");
    assertThat(troupe(1, "zk backup ~/tree.bak")).contains("has 2 znodes");
    assertThat(json("restore --check ~/flat").at("/gfs/files").asInt()).isEqualTo(3);
    troupe(0, "backup --all --force --keep 1 ~/flat");
    troupe(0, "backup --all ~/flat");
    assertThat(generations("flat")).containsExactly("1", "3");
    assertThat(json("restore --check --generation 1 ~/flat").at("/gfs/files").asInt()).isEqualTo(3);
  }

  private void backupsGoOnAfterTheRestore() throws IOException {
    troupe(0, "backup --all --keep 1 ~/bak");
    assertThat(troupe(0, "backup --verify ~/bak").lines())
        .containsExactly("generation 3: undamaged", "generation 4: undamaged");
    troupe(0, "backup ~/keys.bak");
    troupe(0, "backup ~/keys.bak");
    assertThat(here.toFile().list()).filteredOn(name -> name.startsWith("keys.bak")).hasSize(2);
  }

  @Test
  void snapshotsStaySharedAndAFailureCostsOnlyItsOwnData() throws Exception {
    startAnew(
        "node",
        """
        troupe.gfs { chunk-size = 64 KiB, master.files = 200 }
        troupe.node.tls { certificate = "%1$s/ec.pem", key = "%1$s/ec.key", ca = "%1$s/ca.pem" }
        troupe.node.redis-tls.required = on
        """
            .formatted(PEM));
    restoresSnapshots();
    takesTlsFromTheConfiguration();
    goesOnAfterFailures();
  }

  private List<String> handles(String path) {
    return await(gfs().locations(path)).stream().map(FileChunk::handle).toList();
  }

  private List<ByteString> contents(String folder) {
    return await(
        gfs()
            .records(folder + "/log")
            .concat(
                gfs()
                    .read(folder + "/large")
                    .fold(ByteString.emptyByteString(), ByteString::concat))
            .runWith(Sink.<ByteString>seq(), nodes.system(0)));
  }

  private void restoresSnapshots() throws IOException {
    Files.write(here.resolve("large"), bytes(2 * CHUNK + 7));
    troupe(0, "gfs put --chunk-size " + CHUNK + " ~/large /live/large");
    List<String> folders = List.of("/a", "/b", "/live");
    for (String folder : folders) {
      for (int i = 0; i < 9; i++) {
        await(gfs().append("/live/log", ByteString.fromArray(bytes(15_000 + i))));
      }
      await(gfs().writeString("/live/replaced", folder));
      if (!folder.equals("/live")) {
        await(gfs().snapshot("/live", folder));
        troupe(0, "gfs append ~/large /live/large");
      }
    }
    await(gfs().setOwner("/live/large", "ann", null));
    ObjectStore objects = gfs().objects();
    ObjectMetadata metadata = new ObjectMetadata("tag", Map.of("crc", "1"), Map.of("type", "text"));
    await(
        objects.put(
            new ObjectKey("/live", "o/"), Condition.NONE, ByteString.emptyByteString(), metadata));
    StoredObject object =
        await(
            objects.put(
                new ObjectKey("/live", "o/1"),
                Condition.NONE,
                ByteString.fromString("x"),
                metadata));
    await(objects.copy(object, new ObjectKey("/live", "o/2"), Condition.NONE, ObjectMetadata.NONE));
    List<List<ByteString>> before = folders.stream().map(this::contents).toList();
    troupe(0, "backup --only gfs ~/bak");
    folders.forEach(folder -> await(gfs().deleteForGood(folder, true)));

    troupe(0, "restore ~/bak");
    assertThat(folders.stream().map(this::contents)).isEqualTo(before);
    assertThat(await(objects.list(new ListQuery("/live", "o", "", "", 9, true))).objects())
        .map(StoredObject::metadata)
        .containsExactly(metadata, metadata, ObjectMetadata.NONE);
    for (String copy : List.of("/a", "/b")) {
      assertThat(handles(copy + "/large"))
          .filteredOn(it -> !handles("/live/large").contains(it))
          .hasSize(1);
      // The chunk at which a file of records branches off is copied too.
      assertThat(handles(copy + "/log"))
          .hasSizeGreaterThan(2)
          .filteredOn(it -> !handles("/live/log").contains(it))
          .hasSizeLessThanOrEqualTo(2);
    }
    assertThat(await(gfs().stat("/a/large")).attributes().owner()).isEmpty();
    long lastLive =
        await(gfs().list("/live")).stream().mapToLong(FileStatus::fileId).max().orElseThrow();
    assertThat(await(gfs().list("/a"))).hasSize(3).allMatch(file -> file.fileId() > lastLive);

    await(gfs().writeString("/live/large", "x".repeat(3 * (2 * CHUNK + 7))));
    await(gfs().deleteForGood("/a", true));
    troupe(0, "restore --resume ~/bak");
    assertThat(contents("/a")).as("with the original replaced").isEqualTo(before.get(0));
  }

  /**
   * On loopback the node takes plain connections too, so only distrust shows that TLS is spoken.
   */
  private void takesTlsFromTheConfiguration() throws IOException {
    Path own = nodes.places().get(0).configFile();
    troupe(0, "backup ~/keys.bak --config " + own);
    String other =
        "include file(\"%s\")\ntroupe.node.tls.ca = \"%s/other-ca.pem\"\n".formatted(own, PEM);
    Files.writeString(here.resolve("other.conf"), other);
    assertThat(troupe(1, "backup ~/keys.bak --config ~/other.conf")).contains("is not trusted");
    Files.writeString(
        here.resolve("other.conf"),
        other + "troupe.node.redis-tls.certificate = \"" + PEM + "/ec.pem\"");
    troupe(0, "backup ~/keys.bak --config ~/other.conf");
  }

  private void goesOnAfterFailures() throws Exception {
    for (int i = 0; i < 80; i++) { // too many names for a snapshot
      await(gfs().mkdirs("/many/" + i));
    }
    troupe(0, "kv put key value");
    Files.writeString(
        Files.createDirectories(here.resolve("bak/frangipani")).resolve("pieces"), "in the way");
    Files.writeString(fs("/file"), "text");
    syncFs();
    double lastGood = lastGoodBackup();
    assertThat(troupe(1, "backup --all ~/bak"))
        .contains("troupe: frangipani:", "gfs: no snapshot")
        .doesNotContain("not saved");
    assertThat(lastGoodBackup()).isEqualTo(lastGood);
    assertThat(troupe(0, "backup --list ~/bak"))
        .contains("gfs 11 files; frangipani FAILED; store 1 keys; zookeeper 0 znodes");
    assertThat(troupe(1, "restore --check ~/bak")).contains("its backup had failed");
    troupe(0, "restore ~/bak --path /live --to /again");
    assertThat(contents("/again")).isEqualTo(contents("/live"));
  }

  private void refusesDamageAndFilesInTheWay() throws IOException {
    assertThat(troupe(2, "backup --all ~")).contains("neither an empty folder");
    assertThat(troupe(0, "restore --check ~/bak").lines()).hasSize(4);
    for (Path file :
        List.of(pieces("frangipani").get(0), here.resolve("bak/generations/3/gfs/files.json.gz"))) {
      byte[] good = Files.readAllBytes(file);
      byte[] bad = good.clone();
      bad[bad.length - 6] ^= 1;
      Files.write(file, bad);
      assertThat(troupe(1, "restore ~/bak")).contains(file.toString(), "nothing was written");
      assertThat(troupe(1, "backup --verify ~/bak")).contains(file.toString(), "generation 3");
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
    assertThat(Files.getPosixFilePermissions(fs("/closed"))).isEmpty();
    Files.setPosixFilePermissions(fs("/closed"), PosixFilePermissions.fromString("rwx------"));
    assertThat(Files.isReadable(fs("/closed/drop"))).isFalse();
    Files.setPosixFilePermissions(fs("/closed/drop"), PosixFilePermissions.fromString("r--------"));
    assertThat(Files.readString(fs("/closed/drop"))).isEqualTo("secret");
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
