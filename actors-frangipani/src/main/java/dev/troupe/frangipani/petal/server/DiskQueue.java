package dev.troupe.frangipani.petal.server;

import dev.troupe.frangipani.petal.BlockKey;
import dev.troupe.frangipani.petal.KeyRange;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.frangipani.petal.store.BlockStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A server's way to its store, in one incarnation. What has queued up while the disk was busy goes
 * as one batch: first all writes, with one sync, then the reads. Callbacks run in the actor.
 */
public final class DiskQueue {
  /** Runs on the disk's thread. */
  public interface Job<T> {
    T run(Replica replica) throws IOException;
  }

  /** A store as it was opened: its last epoch, and the highest generation of its versions. */
  public record Opened(long disk, long epoch, long generation) {}

  private final BlockStore.Opener opener;
  private final Executor disk;
  private final Executor actor;
  private final Consumer<Exception> onFailure;
  private final Runnable onHold;
  private Map<BlockKey, Version> writes = new LinkedHashMap<>();
  private List<Job<Runnable>> jobs = new ArrayList<>();
  private boolean busy;
  private boolean mustMeasure = true;
  private volatile long epoch;

  /** The bundle whose further parts the queue waits for, while it has nothing else. */
  private OptionalLong held = OptionalLong.empty();

  /** The store is closed by the later of two: the actor's end, and that of the batch under way. */
  private final AtomicInteger users = new AtomicInteger(1);

  private BlockStore store;
  private Replica replica;
  private volatile long free;

  /** {@code onHold} must see to it that {@link #release} follows soon. */
  public DiskQueue(
      BlockStore.Opener opener,
      Executor disk,
      Executor actor,
      Consumer<Exception> onFailure,
      Runnable onHold) {
    this.onHold = onHold;
    this.opener = opener;
    this.disk = disk;
    this.actor = actor;
    this.onFailure = onFailure;
  }

  public void open(Consumer<Opened> then) {
    read(found -> new Opened(store.disk(), store.epoch(), found.generationAtStart()), then);
  }

  public void enter(long next) {
    epoch = next;
  }

  public <T> void read(Job<T> job, Consumer<T> then) {
    jobs.add(
        opened -> {
          T result = job.run(opened);
          return () -> then.accept(result);
        });
    release();
  }

  void write(List<Version> versions, Runnable then) {
    add(versions, then);
    release();
  }

  /** Writes with the next other job. Two bundles could wait for each other, so they do not wait. */
  void hold(long bundle, List<Version> versions, Runnable then) {
    if (jobs.isEmpty()) {
      held = OptionalLong.of(bundle);
      onHold.run();
    }
    add(versions, then);
    if (!held.equals(OptionalLong.of(bundle))) {
      release();
    }
  }

  public void release() {
    held = OptionalLong.empty();
    start();
  }

  private void add(List<Version> versions, Runnable then) {
    versions.forEach(version -> writes.put(version.key(), version));
    jobs.add(opened -> then);
  }

  /** Has the next batch measure {@link #free}, as each batch with a write does. */
  public void measure() {
    mustMeasure = true;
  }

  /** As of the last measurement. */
  public long free() {
    return free;
  }

  public long used(KeyRange stripes) {
    return replica.used(stripes);
  }

  private void start() {
    if (busy || jobs.isEmpty() || held.isPresent()) {
      return;
    }
    Collection<Version> versions = writes.values();
    List<Job<Runnable>> batch = jobs;
    writes = new LinkedHashMap<>();
    jobs = new ArrayList<>();
    boolean measures = mustMeasure || !versions.isEmpty();
    mustMeasure = false;
    busy = true;
    users.incrementAndGet();
    disk.execute(() -> actor.execute(run(versions, batch, measures)));
  }

  private Runnable run(Collection<Version> versions, List<Job<Runnable>> batch, boolean measures) {
    try {
      if (store == null) {
        store = opener.open();
        replica = new Replica(store);
      }
      if (!versions.isEmpty()) {
        store.enter(epoch);
        replica.write(versions);
      }
      List<Runnable> callbacks = new ArrayList<>();
      for (Job<Runnable> job : batch) {
        callbacks.add(job.run(replica));
      }
      free = measures ? store.free() : free;
      return () -> finish(callbacks);
    } catch (IOException | RuntimeException e) {
      return () -> onFailure.accept(e);
    } finally {
      close();
    }
  }

  private void finish(List<Runnable> callbacks) {
    callbacks.forEach(Runnable::run);
    busy = false;
    start();
  }

  public void close() {
    if (users.decrementAndGet() == 0 && store != null) {
      store.close();
    }
  }
}
