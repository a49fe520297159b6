package dev.troupe.testkit.sim;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/** Simulated nodes that run what they are given, and counts of what has happened on them. */
@InternalApi
public abstract class SimWorld implements AutoCloseable {
  public final Sim sim;
  private final Map<String, Long> counts = new TreeMap<>();

  protected SimWorld(long seed, SimSettings settings) {
    sim = Sim.seeded(seed, settings);
  }

  /** {@code atStart} runs in each incarnation of the node. */
  protected final void addNode(String name, BiConsumer<ActorContext<?>, SimNodeContext> atStart) {
    sim.node(
        name,
        node ->
            Behaviors.<Runnable>setup(
                context -> {
                  atStart.accept(context, node);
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
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<T> result = begun.thenCompose(now -> work.get());
    sim.node(node).tell((Runnable) () -> begun.complete(null));
    return result;
  }

  public final void require(boolean holds, String rule, Object what) {
    if (!holds) {
      sim.found(rule, String.valueOf(what));
    }
  }

  /** Whether a fault has struck the node's disk so lately that a store may still fail of it. */
  protected final boolean hasHadDiskFault(String node) {
    Duration since = sim.now().minusMillis(3_200); // the longest fault, a pause, and a slow sync
    return sim.happened().stream()
        .filter(event -> event.at().compareTo(since) > 0)
        .anyMatch(event -> event.what().contains(" DISK " + node));
  }

  public final void count(String what) {
    counts.merge(what, 1L, Long::sum);
  }

  public Counts counts() {
    return new Counts(counts);
  }

  @Override
  public void close() {
    sim.close();
  }
}
