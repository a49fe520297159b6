package dev.troupe.mapreduce.task;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.jobs.Words;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class FormerRulesTest {

  private static final JobSpec CURRENT =
      TestJobs.spec(new WordCount(), Path.of("/in"), Path.of("/out"), Map.of());
  private static final JobSpec FORMER = FormerRules.on(CURRENT);

  private static List<String> words(String text) {
    List<String> words = new ArrayList<>();
    Words.of(text, words::add);
    return words;
  }

  @Test
  void aWordIsUpToFortyLettersAsTheyAreWritten() throws Exception {
    Pattern word = Pattern.compile("\\p{L}{1,40}");
    List<String> pieces =
        List.of(" ", "A", "Long".repeat(9), "\u00c4", "\u0301", "\u00ad", "\ufb01", "\ud801\udc00");
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(12, 0, pieces.size()).forEach(piece -> text.append(pieces.get(piece)));
      assertThat(FormerRules.during(FORMER, () -> words(text.toString())))
          .isEqualTo(
              word.matcher(text)
                  .results()
                  .map(one -> one.group().toLowerCase(Locale.ROOT))
                  .toList());
    }
  }

  @Test
  void aThreadThatAMapperHasStartedFollowsTheTaskOfTheMoment() throws Exception {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    try {
      for (JobSpec job : List.of(CURRENT, FORMER, CURRENT)) {
        assertThat(FormerRules.during(job, () -> pool.submit(() -> words("e\u0301t")).get()))
            .isEqualTo(job.equals(FORMER) ? List.of("e", "t") : List.of("\u00e9t"));
      }
    } finally {
      pool.shutdown();
    }
  }
}
