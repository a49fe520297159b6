package dev.troupe.tx.sim;

import dev.troupe.testkit.sim.Counts;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Simulated nodes that run what they are given, and counts of what has happened on them. */
public abstract class World implements AutoCloseable {
  public static final Duration LIMIT = Duration.ofSeconds(90);

  public final Sim sim;
  private final Map<String, Long> counts = new TreeMap<>();

  protected World(long seed, SimSettings settings) {
    sim = Sim.seeded(seed, settings);
  }

  /** {@code atStart} runs in each life of the node. */
  protected final void addNode(String name, BiConsumer<ActorContext<?>, SimNodeContext> atStart) {
    sim.node(
        name,
        world ->
            Behaviors.<Runnable>setup(
                context -> {
                  atStart.accept(context, world);
                  return Behaviors.receiveMessage(
                      work -> {
                        work.run();
                        return Behaviors.same();
                      });
                }));
  }

  /**
   * Begins the work as a task of the node. If that is down, or crashes, there is never a result.
   */
  public final <T> CompletableFuture<T> on(String node, Supplier<CompletionStage<T>> work) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    if (sim.node(node).isUp()) {
      sim.node(node).tell((Runnable) () -> turn.complete(null));
    }
    return turn.thenCompose(now -> work.get());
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

  public final void require(boolean holds, String rule, Object what) {
    if (!holds) {
      sim.found(rule, String.valueOf(what));
    }
  }

  public final void count(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  public final Counts counts() {
    return new Counts(counts);
  }

  @Override
  public final void close() {
    sim.close();
  }
}
