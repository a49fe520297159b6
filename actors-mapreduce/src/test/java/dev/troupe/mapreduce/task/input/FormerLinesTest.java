package dev.troupe.mapreduce.task.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.FormerRules;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** By the rules of release 0.2 only LF ends a line, and takes a CR before it along. */
class FormerLinesTest {

  private static final List<String> PIECES = List.of("a", "\u00df", "eight by", "\r", "\r", "\n");

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-32BE"})
  void eachLineIsReadOnceWithItsLoneReturns(String charset) {
    JobSpec job = FormerRules.on(ReadFile.job(InputKind.TEXT));
    for (int seed = 1; seed <= 200; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(30), 0, PIECES.size()).forEach(i -> text.append(PIECES.get(i)));
      List<String> lines = new ArrayList<>(List.of(text.toString().split("\r?\n", -1)));
      if (lines.get(lines.size() - 1).isEmpty()) {
        lines.remove(lines.size() - 1);
      }
      byte[] file = ("\ufeff" + text).getBytes(Charset.forName(charset));
      for (int splitBytes : new int[] {1, 1 + random.nextInt(60), file.length}) {
        assertThat(ReadFile.of(String.class, job, file, splitBytes).values())
            .as("seed %s, splits of %s", seed, splitBytes)
            .isEqualTo(lines);
      }
    }
  }
}
