package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli.Outcome;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the file system, against three nodes. */
@Tag("soak")
@Tag("gfs")
@Tag("processes")
class GfsCommandsTest {

  private static final int CHUNK = 1 << 20;

  @TempDir static Path folder;

  private static TestCluster cluster;

  @BeforeAll
  static void start() {
    cluster = new TestCluster(folder.resolve("cluster"), 3);
    cluster.up().expect(0);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Outcome gfs(String... arguments) {
    return cluster.execute(
        Stream.concat(Stream.of("gfs"), Arrays.stream(arguments)).toArray(String[]::new));
  }

  private static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    new Random(count).nextBytes(bytes);
    return bytes;
  }

  /** What is in a folder, by relative path; empty for a folder. */
  private static SortedMap<String, String> tree(Path top) throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(top)) {
      for (Path file : (Iterable<Path>) all::iterator) {
        files.put(
            top.relativize(file).toString(),
            Files.isDirectory(file)
                ? ""
                : Files.size(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
      }
    }
    return files;
  }

  @Test
  void wholeFoldersComeBackAsTheyWere() throws IOException {
    Path from = Files.createDirectories(folder.resolve("from/sub folder/empty"));
    for (int size : List.of(0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 3 * CHUNK + 5)) {
      Files.write(from.resolveSibling("größe " + size), bytes(size));
    }
    String source = folder.resolve("from").toString();
    gfs("put", source, "/tree").expect(2);
    gfs("put", "-r", "--chunk-size", "" + CHUNK, source, "/tree").expect(0);
    gfs("get", "-r", "/tree", folder.resolve("to").toString()).expect(0);
    assertThat(tree(folder.resolve("to"))).isEqualTo(tree(folder.resolve("from")));

    JsonNode file =
        TestCluster.json(gfs("locations", "--json", "/tree/sub*/größe " + (3 * CHUNK + 5)))
            .at("/files/0/chunks");
    assertThat(file).hasSize(4);
    assertThat(file.at("/3/length").asInt()).isEqualTo(5);
    assertThat(file.at("/3/nodes")).hasSize(3);
    assertThat(folder)
        .isDirectoryRecursivelyContaining(
            "glob:**/gfs/" + file.at("/3/handle").asText() + ".chunk");
  }

  @Test
  void namesAreListedMovedAndDeleted() throws IOException {
    Path file = Files.writeString(folder.resolve("note"), "one");
    for (String name : List.of("a1", "a2", "b")) {
      gfs("put", file.toString(), "/names/" + name).expect(0);
    }
    gfs("mkdir", "/names/old").expect(0);
    gfs("mv", "/names/a?", "/names/old").expect(0);
    assertThat(gfs("ls", "-r", "/names").expect(0).out().lines().map(line -> line.split("  ")))
        .extracting(words -> words[words.length - 1])
        .containsExactly("/names/b", "/names/old", "/names/old/a1", "/names/old/a2");
    gfs("rm", "/names/old").expect(2);
    gfs("rm", "-r", "/names/o*").expect(0);
    JsonNode left = TestCluster.json(gfs("ls", "--json", "/names").expect(0)).path("files");
    assertThat(left).hasSize(1);
    assertThat(left.at("/0/path").asText()).isEqualTo("/names/b");
  }

  @Test
  void manySmallFilesShareAChunkAndAreDeletedUpToAFolder() throws IOException {
    Path many = Files.createDirectories(folder.resolve("many/m")).getParent();
    for (int i = 0; i < 40; i++) {
      Files.writeString(many.resolve("a" + i), "first " + i);
      Files.writeString(many.resolve("z" + i), "last " + i);
    }
    gfs("put", "-r", many.toString(), "/many").expect(0);
    assertThat(TestCluster.json(gfs("locations", "--json", "/many/a*")).findValuesAsText("start"))
        .hasSize(40)
        .doesNotHaveDuplicates();

    assertThat(gfs("rm", "/many/*").expect(2).err()).contains("/many/m is a folder");
    assertThat(gfs("ls", "/many").expect(0).out()).doesNotContain("/many/a").hasLineCount(41);
    gfs("undelete", "/many/a7").expect(0);
    assertThat(cluster.run("gfs", "cat", "/many/a7").expect(0).out()).isEqualTo("first 7");
    assertThat(TestCluster.json(gfs("rm", "--json", "-rf", "/many/*").expect(0)).path("deleted"))
        .hasSize(42);
    assertThat(gfs("ls", "/many").expect(0).out()).isEmpty();
  }

  @Test
  void mistakesAreSaidInASentence() throws IOException {
    String file = Files.writeString(folder.resolve("mistake"), "x").toString();
    assertThat(gfs("stat", "/missing").expect(1).err()).contains("/missing");
    assertThat(gfs("put", file, "/a/../b").expect(1).err()).contains("..");
    assertThat(gfs("put", file, "b").expect(1).err()).contains("begins with /");
    assertThat(gfs("put", file, "/" + "x".repeat(5_000)).expect(1).err()).hasSizeLessThan(1_000);
    gfs("put", file, "/taken").expect(0);
    assertThat(gfs("put", file, "/taken").expect(1).err()).contains("/taken", "there already");
    gfs("put", file, "-f", "/taken").expect(0);
    assertThat(gfs("put", file).expect(2).err()).contains("the source and then the target");
    assertThat(gfs("get", "/taken", file).expect(1).err()).contains(file, "-f");
    assertThat(gfs("put", file, "/taken/below").expect(1).err()).contains("/taken is a file");
    gfs("rm", "-f", "/missing").expect(0);
  }

  @Test
  void everybodyAppendsToOneFile() throws IOException {
    Path lines = folder.resolve("lines");
    Files.write(lines, Stream.iterate(0, i -> i + 1).limit(2_000).map(i -> "line " + i).toList());
    Cli.Running beside = cluster.start("gfs", "append", "--lines", lines.toString(), "/log");
    gfs("append", "--lines", lines.toString(), "/log").expect(0);
    beside.await().expect(0);
    List<String> read = cluster.run("gfs", "cat", "/log").expect(0).out().lines().sorted().toList();
    List<String> twice = Stream.of(lines, lines).flatMap(GfsCommandsTest::lines).sorted().toList();
    assertThat(read).isEqualTo(twice);
  }

  private static Stream<String> lines(Path file) {
    try {
      return Files.readAllLines(file).stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aWriterGoesOnWithoutAChunkserver() throws IOException {
    byte[] half = bytes(4 * CHUNK);
    Cli.Running put = cluster.start("gfs", "put", "--chunk-size", "" + CHUNK, "-", "/killed");
    try (OutputStream in = put.process().getOutputStream()) {
      in.write(half);
      in.flush();
      cluster.await("the first chunks", status -> replicas(status, 2) > 0);
      TestCluster.signal("KILL", cluster.pid(3));
      in.write(half);
    }
    put.await().expect(0);
    cluster.up().expect(0);
    Path back = folder.resolve("killed");
    gfs("get", "/killed", back.toString()).expect(0);
    assertThat(Files.size(back)).isEqualTo(8 * CHUNK);
    byte[] all = Files.readAllBytes(back);
    assertThat(Arrays.copyOf(all, half.length)).isEqualTo(half);
    assertThat(Arrays.copyOfRange(all, half.length, all.length)).isEqualTo(half);
  }

  private static int replicas(JsonNode status, int node) {
    return status.path("nodes").path(node).at("/services/gfs/replicas").asInt();
  }
}
