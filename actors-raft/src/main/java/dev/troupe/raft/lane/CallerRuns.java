package dev.troupe.raft.lane;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Runs the tasks of some threads at once, on those threads, and all others in a pool. A task never
 * waits for such a thread to come back to it, so a member that stalls holds up no other traffic.
 */
final class CallerRuns extends AbstractExecutorService {

  /** Sending or receiving a message takes about ten. A flood is left to the pool. */
  static final int MAX_IN_A_ROW = 64;

  private final ExecutorService pool;

  /** The running task, and those that it has handed in; empty on a thread that runs none itself. */
  private final ThreadLocal<Optional<Queue<Runnable>>> own;

  CallerRuns(ExecutorService pool, Predicate<Thread> runsItself) {
    this.pool = pool;
    this.own =
        ThreadLocal.withInitial(
            () ->
                runsItself.test(Thread.currentThread())
                    ? Optional.of(new ArrayDeque<>())
                    : Optional.empty());
  }

  @Override
  public void execute(Runnable task) {
    Queue<Runnable> tasks = own.get().orElse(null);
    if (tasks == null) {
      pool.execute(task);
      return;
    }
    tasks.add(task);
    if (tasks.size() == 1) { // else a task has called this, and must end first
      run(tasks);
    }
  }

  private void run(Queue<Runnable> tasks) {
    try {
      for (int i = 0; i < MAX_IN_A_ROW && !tasks.isEmpty(); i++) {
        try {
          tasks.element().run();
        } finally {
          tasks.remove();
        }
      }
    } finally {
      for (Runnable left = tasks.poll(); left != null; left = tasks.poll()) {
        pool.execute(left);
      }
    }
  }

  @Override
  public void shutdown() {
    pool.shutdown();
  }

  @Override
  public List<Runnable> shutdownNow() {
    return pool.shutdownNow();
  }

  @Override
  public boolean isShutdown() {
    return pool.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return pool.isTerminated();
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
    return pool.awaitTermination(timeout, unit);
  }
}
