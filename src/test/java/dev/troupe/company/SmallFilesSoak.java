package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Very many small files go into the GFS of one node, and a job of a few tasks counts them. */
@Tag("soak")
@Tag("mapreduce")
@Tag("processes")
class SmallFilesSoak {

  private static final int FILES = Integer.getInteger("soak.files", 100_000);
  private static final int FILES_IN_A_FOLDER = 1_000;
  private static final int LINES = 5;

  /** A task takes up to 4,000 files, or fewer if slots would stay idle. */
  private static final int MAX_TASKS = Math.max(48, FILES / 2_000);

  @TempDir Path folder;

  @Test
  void eachFileIsCountedOnceByOneOfAFewDozenTasks() throws IOException {
    Path input = folder.resolve("small");
    List<String> expected = write(input);
    Path data = Files.createDirectories(folder.resolve("cluster"));
    try (TestCluster cluster = new TestCluster(data, 1)) {
      cluster.run("up", "--detach", "--nodes", "1").expect(0);
      long began = System.nanoTime();
      cluster.execute("gfs", "put", "-r", "--parallel", "16", input.toString(), "/small").expect(0);
      long stored = System.nanoTime();
      JsonNode job =
          TestCluster.json(cluster.execute("mr", "wordcount", "--json", "/small", "/n").expect(0));
      long counted = System.nanoTime();
      int tasks = job.at("/map/total").asInt();
      System.out.printf(
          Locale.ROOT,
          "%,d files: stored in %.1f s, counted in %.1f s by %d map tasks%n",
          FILES,
          (stored - began) / 1e9,
          (counted - stored) / 1e9,
          tasks);

      assertThat(tasks).isBetween(1, MAX_TASKS);
      assertThat(job.at("/counters/map input records").asLong()).isEqualTo((long) FILES * LINES);
      Path output = folder.resolve("output");
      cluster.execute("gfs", "get", "-r", "/n", output.toString()).expect(0);
      assertThat(lines(output).equals(expected)).as("equal to the sequential count").isTrue();
      cluster.down();
    }
  }

  /** Each file has a word of its own. Returns the lines of their word count, sorted. */
  private static List<String> write(Path input) throws IOException {
    Map<String, Long> counts = new TreeMap<>();
    Random random = new Random(1);
    for (int file = 0; file < FILES; file++) {
      StringBuilder text = new StringBuilder();
      for (int line = 0; line < LINES; line++) {
        String word = word(line == 0 ? file : random.nextInt(1_000));
        counts.merge(word, 1L, Long::sum);
        text.append(word).append('\n');
      }
      Path day = Files.createDirectories(input.resolve("day=" + file / FILES_IN_A_FOLDER));
      Files.writeString(day.resolve("part-" + file), text);
    }
    return counts.entrySet().stream().map(one -> one.getKey() + "\t" + one.getValue()).toList();
  }

  private static String word(int number) {
    StringBuilder letters = new StringBuilder();
    String.valueOf(number).chars().forEach(digit -> letters.appendCodePoint('a' + digit - '0'));
    return letters.toString();
  }

  private static List<String> lines(Path output) throws IOException {
    List<String> lines = new ArrayList<>();
    try (var parts = Files.newDirectoryStream(output)) {
      for (Path part : parts) {
        lines.addAll(Files.readAllLines(part));
      }
    }
    return lines.stream().sorted().toList();
  }
}
