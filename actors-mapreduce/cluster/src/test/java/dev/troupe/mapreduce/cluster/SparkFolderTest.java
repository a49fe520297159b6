package dev.troupe.mapreduce.cluster;

import static dev.troupe.testing.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.cluster.testkit.TroupeCluster;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.gfs.cluster.GfsNode;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.jobs.Grep;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.testing.LoneNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Jobs over a folder as Spark leaves it: partitions, packed parts, checksums and markers. */
@Tag("slow")
@Timeout(180)
@Tag("cluster")
class SparkFolderTest {

  private static final Path PACKED = Path.of("../src/test/resources/packed");
  private static final int SMALL_FILES = 120;

  /** The text of each file that jobs must read, by path. */
  private static final Map<String, String> TEXTS = new TreeMap<>();

  private static TroupeCluster cluster;
  private static Gfs gfs;
  private static MapReduceNode jobs;

  @BeforeAll
  static void writeTheFolder() throws IOException {
    cluster =
        TroupeCluster.ofVoters(1)
            .config(LoneNode.SETTINGS)
            .config("troupe.gfs.chunk-size = 2 MiB, troupe.mapreduce.slots = 2")
            .with(MapReduceNode::get)
            .start();
    gfs = cluster.on("n1", GfsNode::get).client();
    jobs = cluster.on("n1", MapReduceNode::get);
    ActorSystem<?> system = cluster.system("n1");
    await(
        Source.from(files().entrySet())
            .mapAsync(
                8,
                file ->
                    Source.single(ByteString.fromArray(file.getValue()))
                        .runWith(gfs.write(file.getKey(), WriteOptions.create()), system))
            .runWith(Sink.ignore(), system));
    // A job that has ended shows that the worker has reported, which the planner goes by.
    run(new WordCount(), "/logs/_SUCCESS", "/first", Map.of());
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Map<String, byte[]> files() throws IOException {
    Random random = new Random(1);
    Map<String, byte[]> files = new TreeMap<>();
    OutputPacking[] packings = OutputPacking.values();
    for (int i = 0; i < SMALL_FILES; i++) {
      String path = "/logs/dt=2026-12-0%s/hour=%s/part-%s".formatted(i % 3, i % 4, i);
      // One is too long to be read in one piece, and one has no content.
      add(files, path, text(i == 50 ? 4_000 : i, random), packings[i % packings.length]);
    }
    add(files, "/logs/dt=2026-12-01/large.txt", text(25_000, random), OutputPacking.NONE);
    add(files, "/logs/dt=2026-12-01/large.txt.lz4", text(25_000, random), OutputPacking.LZ4);
    String ofHadoop = "/logs/dt=2026-12-02/part-00000-c000.txt.lz4";
    files.put(ofHadoop, Files.readAllBytes(PACKED.resolve("read/lz4-hadoop")));
    byte[] sameText = Files.readAllBytes(PACKED.resolve("read/gzip"));
    TEXTS.put(ofHadoop, new String(OutputPacking.content(".gz", sameText), UTF_8));
    for (String hidden :
        List.of(
            "/logs/_SUCCESS",
            "/logs/._SUCCESS.crc",
            "/logs/dt=2026-12-01/.large.txt.crc",
            "/logs/_temporary/0/part-00000",
            "/only-marker/_SUCCESS")) {
      files.put(hidden, "hidden".getBytes(UTF_8));
    }
    files.put("/other/part-0", Files.readAllBytes(PACKED.resolve("refused/xz")));
    return files;
  }

  private static void add(
      Map<String, byte[]> files, String path, String text, OutputPacking packing)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = packing.around(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    files.put(path, bytes.toByteArray());
    TEXTS.put(path, text);
  }

  private static String text(int lines, Random random) {
    StringBuilder text = new StringBuilder();
    for (int word = 1; word <= lines * 25; word++) {
      for (int letter = 0; letter < 3; letter++) {
        text.append((char) random.nextInt('a', 'z' + 1));
      }
      text.append(word % 25 == 0 ? '\n' : ' ');
    }
    return text.toString();
  }

  private static JobStatus run(Job job, String input, String output, Map<String, String> options) {
    JobStatus begun = await(jobs.submit(job, List.of(input), output, options));
    return await(jobs.client().whenEnded(begun.job()));
  }

  @Test
  void itsWordsAreThoseOfASequentialCount() {
    Map<String, Long> counts = new HashMap<>();
    for (String text : TEXTS.values()) {
      for (String word : text.split("[^a-z]+", -1)) {
        counts.merge(word, 1L, Long::sum);
      }
    }
    counts.remove("");
    JobStatus ended = run(new WordCount(), "/logs", "/words", Map.of("output.compression", "zstd"));
    Map<String, Long> counted = new HashMap<>();
    for (String line : await(jobs.outputLines(ended))) {
      counted.put(line.substring(0, line.indexOf('\t')), Long.valueOf(line.split("\t", 2)[1]));
    }
    assertThat(counted).isEqualTo(counts);
    assertThat(ended.counters()).containsEntry(Counters.HIDDEN_FILES, 4L);
    assertThat(ended.maps().total()).isLessThan(10);
    assertThat(await(gfs.list("/words")))
        .extracting(FileStatus::path)
        .allMatch(path -> path.matches("/words/part-r-0000\\d\\.zst"));
  }

  @Test
  void eachLineKnowsItsFileAndKeepsItsPlace() {
    List<String> expected = new ArrayList<>();
    TEXTS.forEach(
        (path, text) -> {
          if (path.matches("/logs/dt=2026-12-0[02]/hour=./part-.*")) {
            text.lines().forEach(line -> expected.add(path + "\t" + line));
          }
        });
    Map<String, String> all = Map.of(Grep.PATTERN, ".", "job.reducers", "1");
    JobStatus ended = run(new Grep(), "/logs/*-{00,02}/**/part-{?,??,???}", "/lines", all);
    assertThat(await(jobs.outputLines(ended))).isEqualTo(expected);
  }

  @Test
  void aSortSamplesThePackedFiles() {
    String input = "/logs/dt=2026-12-01/large.txt.lz4";
    JobStatus ended = run(new Sort(), input, "/sorted", Map.of());
    assertThat(ended.maps().total()).isOne();
    assertThat(await(jobs.outputLines(ended)))
        .isEqualTo(TEXTS.get(input).lines().sorted().toList());
    assertThat(await(gfs.list("/sorted"))).allMatch(part -> part.length() > 400_000);
  }

  @Test
  void anInputWithoutFilesIsNotedFromTheFirstStatusOn() {
    JobStatus begun = await(jobs.submit(new WordCount(), "/only-marker", "/nothing"));
    for (JobStatus status : List.of(begun, await(jobs.client().whenEnded(begun.job())))) {
      assertThat(InputNotes.lines(status.counters()))
          .contains("the input /only-marker has no file to read");
    }
  }

  @Test
  void whatCannotBeReadIsRefusedAtOnce() {
    assertThatThrownBy(() -> run(new WordCount(), "/other", "/refused", Map.of()))
        .hasMessageContaining("/other/part-0 is in the format xz");
    assertThatThrownBy(() -> run(new WordCount(), "/logs/**/*.csv", "/refused", Map.of()))
        .hasMessageContaining("nothing matches");
    assertThatThrownBy(() -> run(new WordCount(), "/gone", "/refused", Map.of()))
        .hasMessageContaining("/gone");
  }
}
