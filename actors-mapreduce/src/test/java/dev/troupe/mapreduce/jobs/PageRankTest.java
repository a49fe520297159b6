package dev.troupe.mapreduce.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Steps.Step;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TestJobs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PageRank, and what it shows of chains. */
class PageRankTest {

  private static final int PAGES = 200;

  @TempDir Path folder;

  private List<String> run(Chain chain, String text, String output, Map<String, String> parameters)
      throws Exception {
    Path input = Files.writeString(folder.resolve("graph"), text);
    LocalRunner.run(
        chain, List.of(input.toString()), folder.resolve(output).toString(), parameters);
    List<String> lines = new ArrayList<>();
    try (Stream<Path> parts = Files.list(folder.resolve(output))) {
      for (Path part : parts.sorted().toList()) {
        lines.addAll(Files.readAllLines(part));
      }
    }
    return lines;
  }

  private static double[] powerIteration(List<Set<Integer>> links) {
    double[] ranks = new double[PAGES];
    Arrays.fill(ranks, 1);
    for (int i = 0; i < 200; i++) {
      double[] next = new double[PAGES];
      Arrays.fill(next, 0.15);
      for (int from = 0; from < PAGES; from++) {
        Set<Integer> targets = links.get(from);
        for (int to = 0; to < PAGES; to++) {
          if (targets.isEmpty() || targets.contains(to)) {
            next[to] += 0.85 * ranks[from] / (targets.isEmpty() ? PAGES : targets.size());
          }
        }
      }
      ranks = next;
    }
    return ranks;
  }

  @Test
  void ranksAreThoseOfAPowerIterationWhateverTheNumberOfTasks() throws Exception {
    Random random = new Random(1);
    List<Set<Integer>> links = new ArrayList<>();
    StringBuilder text = new StringBuilder("# from to\n\n");
    for (int page = 0; page < PAGES; page++) {
      links.add(new TreeSet<>());
      text.append(page).append('\n');
      for (int count = random.nextInt(6); count > 0; count--) {
        int to = random.nextInt(1 + random.nextInt(PAGES));
        links.get(page).add(to);
        text.append("%s\t%s %s\n".formatted(page, to, to));
      }
    }
    String graph = text.toString();

    List<String> lines = run(new PageRank(), graph, "one", Map.of("job.reducers", "1"));

    double[] expected = powerIteration(links);
    List<Double> ranks = new ArrayList<>();
    for (String line : lines) {
      String[] fields = line.split("\t", 2);
      double rank = Double.parseDouble(fields[1]);
      ranks.add(rank);
      assertThat(rank).isCloseTo(expected[Integer.parseInt(fields[0])], within(1e-4));
    }
    assertThat(ranks).hasSize(PAGES).isSortedAccordingTo(Comparator.reverseOrder());
    assertThat(run(new PageRank(), graph, "three", Map.of("job.reducers", "3"))).isEqualTo(lines);
    assertThat(folder.toFile().list()).containsExactlyInAnyOrder("graph", "one", "three");
  }

  @Test
  void aPageThatIsOnlyLinkedToIsRankedToo() throws Exception {
    assertThat(run(new PageRank(), "a b\n", "out", Map.of(PageRank.ITERATIONS, "1")))
        .containsExactly("b\t1.425000000", "a\t0.575000000");
  }

  @Test
  void anEmptyGraphHasNoRanks() throws Exception {
    assertThat(run(new PageRank(), "", "out", Map.of())).isEmpty();
  }

  @Test
  void aChainThatFailsLeavesNoStep() {
    Chain failing =
        steps -> {
          Step words = steps.run(new WordCount(), steps.inputs(), Map.of());
          return steps.run(TestJobs.of(TestJobs.Picky.class), words);
        };
    Chain deleting =
        steps -> {
          Step words = steps.run(new WordCount(), steps.inputs(), Map.of());
          steps.delete(words);
          assertThat(Path.of(words.folder())).doesNotExist();
          return words;
        };

    assertThatThrownBy(() -> run(failing, "bad", "out", Map.of())).isInstanceOf(TaskFailure.class);
    assertThatThrownBy(() -> run(deleting, "a", "out", Map.of())).hasMessageContaining("deleted");
    assertThatThrownBy(() -> run(new PageRank(), "a", "out", Map.of(PageRank.DAMPING, "101")))
        .isInstanceOf(InvalidJobException.class)
        .hasMessageContaining("from 0 to 100");
    assertThat(folder.toFile().list()).containsExactly("graph");
  }
}
