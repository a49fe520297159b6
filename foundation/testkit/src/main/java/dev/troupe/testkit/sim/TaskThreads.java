package dev.troupe.testkit.sim;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Gives a task that may be paused midway a stack of its own. Java cannot drop a stack without
 * running its catch and finally blocks, so a task whose node is killed is frozen with its thread,
 * and unwound only when the simulation is closed.
 *
 * <p>The threads take turns: one makes the steps while the others wait. So the seed still decides
 * the run.
 */
final class TaskThreads {
  private static final long CHECK_MILLIS = 20;
  private static final long UNWINDING_SECONDS = 30;

  private final Thread home = Thread.currentThread();
  private final List<Worker> frozen = new ArrayList<>();
  private volatile Thread driver = home;
  private Worker idle;

  /** Whether it is the caller's turn to make steps. */
  boolean isDriver() {
    return Thread.currentThread() == driver;
  }

  /**
   * Runs the task on another thread, and waits until it has ended or is frozen.
   *
   * @throws Throwable what the task throws; {@link Unwound} if it is frozen
   */
  void run(Runnable task) throws Throwable {
    if (Thread.currentThread() != home) {
      task.run();
      return;
    }
    Worker worker = idle == null ? startWorker() : idle;
    idle = null;
    worker.task = task;
    driver = worker;
    worker.turn.release();
    boolean cameBack = acquire(worker.back, () -> waitsForMyLock(worker));
    driver = home;
    if (!cameBack) {
      frozen.add(worker);
      throw new IllegalStateException(
          "a node that is to pause midway needs a lock that the test holds while it lets the"
              + " simulation run; release the lock first");
    }
    if (worker.isFrozen) {
      frozen.add(worker);
      throw Unwound.begin();
    }
    idle = worker;
    if (worker.thrown != null) {
      throw worker.thrown;
    }
  }

  /**
   * Stops the calling task until {@link #close}, or until the simulation needs a lock that the task
   * holds. A task on the test's own thread cannot wait.
   *
   * @return what the caller must throw then
   */
  Unwound freeze() {
    if (Thread.currentThread() instanceof Worker worker) {
      worker.isFrozen = true;
      worker.back.release();
      acquire(worker.turn, () -> waitsForMyLock(driver));
    }
    return Unwound.begin();
  }

  /**
   * Unwinds the frozen tasks one by one, and ends all threads.
   *
   * @throws IllegalStateException if a task does not end
   */
  void close() {
    List<Worker> all = new ArrayList<>(frozen);
    if (idle != null) {
      all.add(idle);
    }
    frozen.clear();
    idle = null;
    int endless = 0;
    for (Worker worker : all) {
      driver = worker;
      worker.isDismissed = true;
      worker.turn.release();
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(UNWINDING_SECONDS);
      endless += acquire(worker.ended, () -> System.nanoTime() - deadline > 0) ? 0 : 1;
    }
    driver = home;
    if (endless > 0) {
      throw new IllegalStateException(
          "the task of a killed node has not ended within "
              + UNWINDING_SECONDS
              + " s; does it catch Throwable in a loop?");
    }
  }

  private static Worker startWorker() {
    Worker worker = new Worker();
    worker.start();
    return worker;
  }

  /** False if it gives up. An interrupt is kept for later, since two threads must not both run. */
  private static boolean acquire(Semaphore permit, BooleanSupplier givesUp) {
    boolean interrupted = false;
    try {
      do {
        try {
          if (permit.tryAcquire(CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
            return true;
          }
        } catch (InterruptedException e) {
          interrupted = true;
        }
      } while (!givesUp.getAsBoolean());
      return false;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static boolean waitsForMyLock(Thread other) {
    if (other.getState() == Thread.State.RUNNABLE) {
      return false;
    }
    ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(other.getId());
    return info != null && info.getLockOwnerId() == Thread.currentThread().getId();
  }

  private static final class Worker extends Thread {
    final Semaphore turn = new Semaphore(0);
    final Semaphore back = new Semaphore(0);
    final Semaphore ended = new Semaphore(0);
    Runnable task;
    Throwable thrown;
    boolean isFrozen;
    volatile boolean isDismissed;

    Worker() {
      super("troupe-sim-task");
      setDaemon(true);
    }

    @Override
    public void run() {
      turn.acquireUninterruptibly();
      while (!isDismissed && runTask()) {
        back.release();
        turn.acquireUninterruptibly();
      }
      // The JVM holds a thread for a moment after its end, and anybody may hold it for longer.
      task = null;
      thrown = null;
      ended.release();
    }

    /** False if it was frozen, after which nobody waits for it. */
    private boolean runTask() {
      thrown = null;
      try {
        task.run();
      } catch (Throwable failure) {
        thrown = failure;
      }
      return !isFrozen;
    }
  }
}
