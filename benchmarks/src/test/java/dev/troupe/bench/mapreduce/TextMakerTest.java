package dev.troupe.bench.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextMakerTest {

  private static final int BYTES = 500_000;

  @TempDir private Path folder;

  private String text(String name) throws Exception {
    Path file = folder.resolve(name);
    TextMaker.write(file, BYTES);
    return Files.readString(file);
  }

  @Test
  void isTheSameEachTimeAndOfThatLength() throws Exception {
    String text = text("one");
    assertThat(text).isEqualTo(text("other")).endsWith("\n");
    assertThat(text.length()).isBetween(BYTES, BYTES + 100);
    assertThat(text.lines()).allMatch(line -> line.length() >= 60 && line.length() < 100);
  }

  @Test
  void theLinesToSortHave100BytesAndDiffer() throws Exception {
    Path file = folder.resolve("lines");
    LinesMaker.write(file, BYTES);
    List<String> lines = Files.readAllLines(file);
    assertThat(lines).hasSize(BYTES / 100).allMatch(line -> line.matches("[ -~]{99}"));
    assertThat(lines.stream().map(line -> line.substring(0, 10))).doesNotHaveDuplicates();
  }

  /** The tenth word comes (8 / 17)^1.4 times as often as the first, and so on. */
  @Test
  void fewWordsAreFrequentAndMostAreRare() throws Exception {
    Map<String, Long> counts =
        Stream.of(text("one").toLowerCase(Locale.ROOT).split("[^a-z]+"))
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    List<Long> sorted = counts.values().stream().sorted((a, b) -> Long.compare(b, a)).toList();
    assertThat((double) sorted.get(9) / sorted.get(0)).isBetween(0.28, 0.42);
    assertThat((double) sorted.get(99) / sorted.get(0)).isBetween(0.02, 0.035);
    assertThat(sorted).hasSizeBetween(9_000, 12_000);
  }
}
