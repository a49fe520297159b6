package dev.troupe.company.wholenode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.faults.Trio;
import dev.troupe.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Repeats a workload's writes on a thread, and remembers which were acknowledged. */
final class Driver {
  private static final Duration TO_WRITE = Duration.ofSeconds(90);

  final Workload workload;
  private final List<Integer> acknowledged = new CopyOnWriteArrayList<>();
  private final AtomicInteger begun = new AtomicInteger();
  private final Semaphore hurry = new Semaphore(0);
  private FutureTask<Void> running;
  private int wanted;
  private volatile boolean stopping;
  private volatile Exception lastFailure;

  Driver(Workload workload) {
    this.workload = workload;
  }

  void start() {
    stopping = false;
    running = new FutureTask<>(this::run);
    Thread thread = new Thread(running, "workload-" + workload.name());
    thread.setDaemon(true);
    thread.start();
  }

  private Void run() throws InterruptedException {
    while (!stopping) {
      int number = begun.getAndIncrement();
      Duration pause = workload.pause();
      try {
        workload.write(number);
        acknowledged.add(number);
      } catch (Exception e) {
        lastFailure = e;
        pause = Duration.ofSeconds(1);
      }
      var unused = hurry.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
    }
    return null;
  }

  void requestWrite() {
    wanted = begun.get();
    hurry.release();
  }

  /** Waits for a write that has begun after {@link #requestWrite}. */
  void awaitWrite() throws Exception {
    try {
      Await.eventually(
          "a write to " + workload.name(),
          TO_WRITE,
          () -> running.isDone() || acknowledged.stream().anyMatch(number -> number >= wanted));
    } catch (AssertionError late) {
      throw new AssertionError(late.getMessage(), lastFailure == null ? late : lastFailure);
    }
    if (running.isDone()) {
      running.get();
    }
  }

  /** Reads so many of the latest acknowledged writes. */
  void check(int max) throws Exception {
    List<Integer> all = List.copyOf(acknowledged);
    assertThat(all).as(workload.name()).isNotEmpty();
    workload.check(all.subList(Math.max(0, all.size() - max), all.size()));
  }

  void requestStop() {
    stopping = true;
    hurry.release();
  }

  void awaitStop() throws Exception {
    running.get(Trio.LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  @Override
  public String toString() {
    return workload.name() + " " + acknowledged.size() + "/" + begun;
  }
}
