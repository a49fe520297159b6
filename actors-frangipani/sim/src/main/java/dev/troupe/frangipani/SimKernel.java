package dev.troupe.frangipani;

import dev.troupe.frangipani.vfs.Vfs;
import dev.troupe.frangipani.workstation.Kernel;
import dev.troupe.frangipani.workstation.VfsCall;
import dev.troupe.testkit.sim.Sim;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** A workstation's kernel, which caches attributes and names for as long as it is allowed to. */
final class SimKernel implements Kernel {
  static final Vfs.User USER = new Vfs.User(1, 1);

  record Name(long parent, String name) {}

  record Cached(Vfs.Entry entry, long until) {}

  final String name;
  final Map<Long, Cached> attributes = new LinkedHashMap<>();
  final Map<Name, Cached> names = new LinkedHashMap<>();

  /** A fault is near or under way, so it changes no names. */
  boolean doomed;

  /** Null after a reboot. */
  Consumer<VfsCall<Void>> onRecall;

  int changing;
  int pending;
  int calls;
  int answered;
  private final FrangipaniWorld world;
  private Vfs vfs;

  SimKernel(FrangipaniWorld world, String name) {
    this.world = world;
    this.name = name;
  }

  void reboot() {
    vfs = null;
    onRecall = null;
    pending = 0;
    attributes.clear();
    names.clear();
  }

  boolean isRunning() {
    return world.sim.node(name).isUp() && !world.sim.node(name).isPaused();
  }

  /** {@code then} gets the result, or else the error. */
  <T> void call(Function<Vfs, VfsCall<T>> call, BiConsumer<T, Errno> then) {
    calls++;
    pending++;
    inTask(
        () ->
            call.apply(vfs)
                .start(
                    (result, failure) -> {
                      if (Sim.isUnwinding() || !world.sim.node(name).isUp()) {
                        return;
                      }
                      then.accept(result, failure == null ? null : Errno.of(failure));
                      pending--; // last, so that an exception of a judge shows as a call without an
                      // end
                      answered++;
                    }));
  }

  void inTask(Runnable work) {
    world.on(
        name,
        client -> {
          if (vfs == null) {
            vfs = new Vfs(client, this);
          }
          work.run();
          return CompletableFuture.completedFuture(null);
        });
  }

  <T> T await(Function<Vfs, VfsCall<T>> call) {
    CompletableFuture<T> end = new CompletableFuture<>();
    call(
        call,
        (result, errno) -> {
          world.watch.require(
              errno == null, "without faults each call succeeds", name + ": " + errno);
          end.complete(result);
        });
    world.sim.runUntil("each call ends", end::isDone, FrangipaniWorld.LEASE.multipliedBy(10));
    return end.join();
  }

  @Override
  public void invalidatePages(long node) {}

  @Override
  public void recallPages(long node, VfsCall<Void> done) {
    onRecall.accept(done);
  }

  @Override
  public void extend(long node, long size, byte lastByte) {}

  @Override
  public void invalidateAttributes(long node) {
    if (attributes.remove(node) != null) {
      world.watch.count("attributes invalidated");
    }
  }

  void cache(Vfs.Entry entry) {
    attributes.put(entry.node(), new Cached(entry, now() + entry.attributeNanos()));
  }

  void cache(Name place, Vfs.Entry entry) {
    cache(entry);
    names.put(place, new Cached(entry, now() + entry.nameNanos()));
  }

  void expire() {
    attributes.values().removeIf(cached -> cached.until() <= now());
    names.values().removeIf(cached -> cached.until() <= now());
  }

  private long now() {
    return world.sim.now().toNanos();
  }
}
