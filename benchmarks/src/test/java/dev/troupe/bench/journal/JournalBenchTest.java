package dev.troupe.bench.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.bench.result.Transport;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JournalBenchTest {

  @Test
  void measuresBothJournalsAndLeavesNothing(@TempDir Path dir) throws Exception {
    assertThat(
            new JournalBench(
                    1, Transport.DEFAULT, 3, 1, Duration.ZERO, dir.resolve("data"), line -> {})
                .run()
                .samples())
        .extracting(sample -> sample.get("system") + " " + sample.get("work"))
        .containsExactly("replicated 1 id", "local 1 id", "replicated 64 ids", "local 64 ids");
    assertThat(dir).isEmptyDirectory();
  }
}
