package dev.troupe.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.app.process.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ParallelTest {
  private static final List<Integer> ITEMS = IntStream.range(0, 12).boxed().toList();

  @Test
  void runsSoManyAtOnceAndKeepsTheOrder() throws IOException {
    Phaser three = new Phaser(3);
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    List<Integer> results =
        new Parallel(3)
            .map(
                ITEMS,
                item -> 0L,
                item -> {
                  threads.add(Thread.currentThread());
                  three.arriveAndAwaitAdvance();
                  return item;
                });
    assertThat(results).isEqualTo(ITEMS);
    assertThat(threads).hasSize(3);
  }

  @Test
  void onlyTwoLargeFilesAreUnderWay() throws IOException {
    AtomicInteger running = new AtomicInteger();
    List<Integer> seen =
        new Parallel(ITEMS.size())
            .map(
                ITEMS,
                item -> 1L << 40,
                item -> {
                  running.incrementAndGet();
                  // Without a budget all twelve would arrive at once.
                  Waits.until(Duration.ofMillis(50), Duration.ofMillis(5), () -> running.get() > 2);
                  return running.getAndDecrement();
                });
    assertThat(seen).allMatch(count -> count <= 2);
  }

  @Test
  void noTaskBeginsAfterAFailure() {
    Set<Integer> begun = ConcurrentHashMap.newKeySet();
    IOException full = new IOException("full");
    Parallel.Task<Integer, Integer> task =
        item -> {
          begun.add(item);
          if (item == 2) {
            throw full;
          }
          return item;
        };
    assertThatThrownBy(() -> new Parallel(1).map(ITEMS, item -> 0L, task)).isSameAs(full);
    assertThat(begun).containsExactlyInAnyOrder(0, 1, 2);
  }
}
