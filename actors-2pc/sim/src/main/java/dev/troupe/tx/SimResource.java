package dev.troupe.tx;

import dev.troupe.tx.sim.World;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A resource that only notes what it is told. A crash takes the work that is not prepared. */
final class SimResource implements Resource {
  final Set<TxId> working = new TreeSet<>();
  final Set<TxId> prepared = new TreeSet<>();
  final Set<TxId> committed = new TreeSet<>();

  /** The share of calls that fail. */
  double failing;

  private final World world;

  SimResource(World world) {
    this.world = world;
  }

  @Override
  public void begin(TxId id) {
    working.add(id);
  }

  @Override
  public CompletionStage<Boolean> prepare(TxId id) {
    return call(() -> working.remove(id) && prepared.add(id));
  }

  @Override
  public CompletionStage<?> commit(TxId id) {
    world.require(
        prepared.contains(id) || committed.contains(id),
        "a resource commits only what it has prepared",
        id);
    return call(() -> prepared.remove(id) && committed.add(id));
  }

  @Override
  public CompletionStage<?> abort(TxId id) {
    return call(() -> working.remove(id) || prepared.remove(id));
  }

  @Override
  public CompletionStage<List<TxId>> recover() {
    return call(() -> List.copyOf(prepared));
  }

  private <T> CompletionStage<T> call(Supplier<T> work) {
    boolean fails = world.sim.random().nextDouble() < failing;
    T result = fails && world.sim.random().nextBoolean() ? null : work.get();
    return fails
        ? CompletableFuture.failedFuture(new IOException("the resource is away"))
        : CompletableFuture.completedFuture(result);
  }
}
