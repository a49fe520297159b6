package dev.troupe.frangipani.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/** Waits for a state of which nothing tells. */
final class Eventually {
  static final Duration LIMIT = Duration.ofSeconds(60);

  private Eventually() {}

  static void holds(ActorSystem<?> system, BooleanSupplier condition) {
    CompletableFuture<Void> seen = new CompletableFuture<>();
    Runnable look =
        () -> {
          if (condition.getAsBoolean()) {
            seen.complete(null);
          }
        };
    Cancellable looking =
        system
            .scheduler()
            .scheduleWithFixedDelay(
                Duration.ZERO, Duration.ofMillis(20), look, system.executionContext());
    try {
      assertThat(seen).succeedsWithin(LIMIT);
    } finally {
      looking.cancel();
    }
  }
}
