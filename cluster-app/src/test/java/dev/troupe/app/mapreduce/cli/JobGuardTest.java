package dev.troupe.app.mapreduce.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class JobGuardTest {

  private final List<String> killed = new CopyOnWriteArrayList<>();
  private final List<String> said = new CopyOnWriteArrayList<>();

  @Test
  void ctrlCWhileTheInputIsListedEndsTheJobOnceItIsAccepted() throws InterruptedException {
    try (JobGuard guard = new JobGuard(killed::add, said::add)) {
      guard.submitting("sort-1");
      assertThat(guard.isEnding()).isFalse();
      Thread ctrlC = new Thread(guard::endJob);
      ctrlC.start();
      ctrlC.join(200);
      assertThat(killed).isEmpty();
      guard.accepted();
      ctrlC.join();
      assertThat(guard.isEnding()).isTrue();
    }
    assertThat(killed).containsExactly("sort-1");
    assertThat(said).singleElement().asString().contains("sort-1 was ended");
  }

  @Test
  void aJobWhoseAcceptanceIsUnknownIsNamed() {
    JobGuard guard = new JobGuard(killed::add, said::add);
    guard.submitting("sort-1");
    guard.close();
    guard.endJob();
    assertThat(said).singleElement().asString().contains("may go on: troupe mr status sort-1");
  }
}
