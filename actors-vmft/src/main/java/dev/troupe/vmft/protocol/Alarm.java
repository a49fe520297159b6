package dev.troupe.vmft.protocol;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The timers of guests. Pekko's scheduler would round each up to its tick of 10 ms. */
public interface Alarm {
  Alarm SYSTEM =
      (delay, ring) -> {
        var isDue =
            new CompletableFuture<Boolean>().completeOnTimeout(true, delay.toNanos(), NANOSECONDS);
        var unused =
            isDue.thenAccept(
                due -> {
                  if (due) {
                    ring.run();
                  }
                });
        return () -> isDue.complete(false);
      };

  /** Gives what cancels it. */
  Runnable set(Duration delay, Runnable ring);
}
