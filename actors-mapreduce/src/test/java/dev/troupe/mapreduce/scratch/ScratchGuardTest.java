package dev.troupe.mapreduce.scratch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchGuardTest {

  /** A disk that a chain's driver keeps full until it is failed. */
  private static final class Driver implements JobProcesses, ScratchSpace {
    final CompletableFuture<String> failed = new CompletableFuture<>();

    @Override
    public Map<String, Long> temporaryBytes() {
      return failed.isDone() ? Map.of() : Map.of("chain", 900L << 20, "bystander", 5L << 20);
    }

    @Override
    public void fail(String job, String cause) {
      failed.complete(job + ": " + cause);
    }

    @Override
    public long measure() {
      return (failed.isDone() ? 800L : -100L) << 20;
    }

    @Override
    public String limit() {
      return "the disk is full";
    }
  }

  @Test
  void aDriverThatFillsTheDiskFailsAndNoJobIsEvictedForIt(@TempDir Path jobs) {
    Driver driver = new Driver();
    List<SpaceWatch.News> news = new CopyOnWriteArrayList<>();
    SpaceWatch guard =
        ScratchGuard.within(driver, new ScratchFiles(jobs, () -> driver, Optional.empty()))
            .start(news::add);
    try {
      guard.watch(Set.of("bystander"));
      assertThat(Await.await(driver.failed)).startsWith("chain: ").contains("900 MiB", "is full");
      Await.until("room", () -> news.contains(new SpaceWatch.Enough()));
      assertThat(news).noneMatch(SpaceWatch.Evicted.class::isInstance);
    } finally {
      guard.close();
    }
  }
}
