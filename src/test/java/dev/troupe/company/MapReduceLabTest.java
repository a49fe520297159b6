package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.lab.Crashing;
import dev.troupe.company.lab.JobCount;
import dev.troupe.company.lab.MapParallelism;
import dev.troupe.company.lab.ReduceParallelism;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.jobs.InvertedIndex;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.LocalRunner;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tests of a well-known course's first lab, by their names, on three nodes, of which two have a
 * worker for one task at a time. The one that is killed is a process.
 */
@Tag("slow")
@Tag("mapreduce")
@Tag("cluster")
@Tag("processes")
class MapReduceLabTest {

  private static final int FILES = 8;

  @TempDir static Path folder;
  private static TestCluster cluster;
  private static InJvmNodes nodes;
  private static Path texts;
  private static Path jar;

  @BeforeAll
  static void startWithEightTexts() throws IOException {
    Path data = Files.createDirectories(folder.resolve("data"));
    Files.writeString(
        data.resolve("troupe.conf"),
        """
        troupe.node.roles = [store, gfs, mapreduce]
        troupe.node.members.n3.roles = [store, gfs]
        # A task that waits for its JVM to start gets no backup, which jobCount would count.
        troupe.mapreduce { slots = 1, slow-least = 60s }
        """);
    cluster = new TestCluster(data, 3);
    nodes = new InJvmNodes(cluster).except(2);
    nodes.up();
    jar = jarOf(folder.resolve("lab.jar"), "dev/troupe/company/lab");
    texts = Files.createDirectories(folder.resolve("texts"));
    Random random = new Random(1);
    for (int i = 0; i < FILES; i++) {
      Files.writeString(texts.resolve("text-" + i), text(random));
    }
    // In GFS they have the same paths as here, so that the output is the same where it names them.
    cluster.execute("gfs", "put", "-r", texts.toString(), texts.toString()).expect(0);
  }

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < 20_000; i++) {
      text.append((char) ('a' + random.nextInt(26))).append((char) ('a' + random.nextInt(26)));
      text.append(random.nextInt(10) == 0 ? '\n' : ' ');
    }
    return text.toString();
  }

  private static Path jarOf(Path jar, String folder) throws IOException {
    Path classes = Path.of(System.getProperty("basedir", "."), "target", "test-classes");
    try (OutputStream out = Files.newOutputStream(jar);
        JarOutputStream entries = new JarOutputStream(out);
        Stream<Path> files = Files.list(classes.resolve(folder))) {
      for (Path file : files.toList()) {
        entries.putNextEntry(new JarEntry(folder + "/" + file.getFileName()));
        entries.write(Files.readAllBytes(file));
      }
    }
    return jar;
  }

  @AfterAll
  static void stop() {
    try (TestCluster closed = cluster) {
      nodes.close();
      closed.down();
    }
  }

  /** The output of a job that runs in one thread, by file. */
  private static Map<String, String> sequentially(Job job) throws Exception {
    Path output = Files.createTempDirectory(folder, "sequential").resolve("output");
    LocalRunner.run(
        JobBuilder.describe(
            job, List.of(texts.toString()), output.toString(), Map.of(), Optional.empty()),
        MapReduceLabTest.class.getClassLoader());
    return read(output);
  }

  private static Map<String, String> read(Path output) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> parts = Files.list(output)) {
      for (Path part : parts.toList()) {
        files.put(part.getFileName().toString(), Files.readString(part));
      }
    }
    return files;
  }

  /** What is in GFS, by file. */
  private static Map<String, String> result(String path) throws IOException {
    Path here = Files.createTempDirectory(folder, "result");
    cluster.execute("gfs", "get", "-r", path, here + "/").expect(0);
    return read(here.resolve(path.substring(1)));
  }

  /** Runs a job of this test's jar to its end, and returns its output. */
  private static Map<String, String> run(Class<? extends Job> job, String... more)
      throws IOException {
    cluster.execute(command(job, more)).expect(0);
    return result("/" + job.getSimpleName());
  }

  private static String[] command(Class<? extends Job> job, String... more) {
    List<String> arguments = new ArrayList<>(List.of("mr", "run", "--jar", jar.toString()));
    arguments.addAll(List.of("--job", job.getName()));
    arguments.addAll(Arrays.asList(more));
    arguments.addAll(List.of(texts.toString(), "/" + job.getSimpleName()));
    return arguments.toArray(String[]::new);
  }

  /** A folder in which the tasks of a job can leave marks, as a parameter of the job. */
  private static String marks(Path marks) {
    return "-Dlab.folder=" + marks;
  }

  @Test
  void wc() throws Exception {
    cluster.execute("mr", "wordcount", texts.toString(), "/wc").expect(0);
    assertThat(result("/wc")).isEqualTo(sequentially(new WordCount()));
  }

  @Test
  void indexer() throws Exception {
    cluster.execute("mr", "index", texts.toString(), "/indexer").expect(0);
    assertThat(result("/indexer")).isEqualTo(sequentially(new InvertedIndex()));
  }

  @Test
  void mapParallelism() throws IOException {
    Path marks = Files.createTempDirectory(folder, "marks");
    String output = run(MapParallelism.class, marks(marks)).get("part-r-00000");
    assertThat(output.lines()).hasSize(FILES).allMatch(line -> line.matches(".*\t[12]"));
    assertThat(output).contains("\t2\n");
  }

  @Test
  void reduceParallelism() throws IOException {
    Path marks = Files.createTempDirectory(folder, "marks");
    String output = String.join("", run(ReduceParallelism.class, marks(marks)).values());
    assertThat(output).contains("\t2\n");
  }

  @Test
  void jobCount() throws IOException {
    Path marks = Files.createTempDirectory(folder, "marks");
    assertThat(run(JobCount.class, marks(marks))).containsValue("runs\t" + FILES + "\n");
    try (Stream<Path> runs = Files.list(marks)) {
      assertThat(runs).hasSize(FILES);
    }
  }

  @Test
  void earlyExit() throws IOException {
    cluster.execute("mr", "wordcount", texts.toString(), "/early").expect(0);
    Map<String, String> atOnce = result("/early");
    cluster.await("no task runs", MapReduceLabTest::isIdle);
    assertThat(atOnce).hasSize(4).isEqualTo(result("/early"));
  }

  private static boolean isIdle(JsonNode status) {
    return status.findValues("mapreduce").stream()
        .allMatch(worker -> worker.path("running").asInt() == 0);
  }

  /** How many attempts a node has begun. */
  private static long begun(JsonNode node) {
    return node.at("/services/mapreduce/begun").asLong();
  }

  /** Tasks die and hang at random, and one of the two nodes with workers dies, too. */
  @Test
  void crash() throws Exception {
    long before = begun(cluster.node(2));
    String[] words = command(Crashing.class, "-Djob.attempts=100", "-Djob.silence-seconds=1");
    CompletableFuture<Cli.Outcome> job =
        CompletableFuture.supplyAsync(() -> cluster.execute(words));
    cluster.await("n2 has a task", status -> begun(status.at("/nodes/1")) > before);
    cluster.kill(2);
    nodes.except().up();
    job.get(Cli.LIMIT.toSeconds(), TimeUnit.SECONDS).expect(0);
    assertThat(result("/" + Crashing.class.getSimpleName()))
        .isEqualTo(sequentially(new WordCount()));
  }
}
