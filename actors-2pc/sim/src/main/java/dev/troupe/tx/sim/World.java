package dev.troupe.tx.sim;

import dev.troupe.testkit.sim.SimSettings;
import dev.troupe.testkit.sim.SimWorld;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;

/** The simulated nodes of a database, with ways to wait for its answers. */
public abstract class World extends SimWorld {
  public static final Duration LIMIT = Duration.ofSeconds(90);

  protected World(long seed, SimSettings settings) {
    super(seed, settings);
  }

  /** Runs until the stage has ended, and throws what it has failed with. */
  public final <T> T await(CompletionStage<T> stage) {
    CompletableFuture<T> result = stage.toCompletableFuture();
    sim.runUntil("each call ends", result::isDone, LIMIT);
    return result.join();
  }

  /** Asks again until there is a wanted answer. */
  public final <T> T until(String rule, Supplier<CompletionStage<T>> ask, Predicate<T> wanted) {
    List<T> found = new ArrayList<>();
    Runnable attempt =
        () ->
            ask.get()
                .thenAccept(answer -> Optional.of(answer).filter(wanted).ifPresent(found::add));
    attempt.run();
    Cancellable again = sim.every(Duration.ofMillis(250), attempt);
    sim.runUntil(rule, () -> !found.isEmpty(), LIMIT);
    again.cancel();
    return found.get(0);
  }
}
