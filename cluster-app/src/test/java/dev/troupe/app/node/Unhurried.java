package dev.troupe.app.node;

import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.concurrent.Callable;

/** Waits for what takes seconds and then stays, where each look is a command or a node's status. */
public final class Unhurried {
  private static final Duration PAUSE = Duration.ofMillis(150);

  private Unhurried() {}

  /** As {@link Await#until(Callable)}, with two or three looks a second. */
  public static void until(Callable<Boolean> condition) {
    Await.until(
        () -> {
          boolean holds = condition.call();
          if (!holds) {
            Await.pause(PAUSE);
          }
          return holds;
        });
  }
}
