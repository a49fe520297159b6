package dev.troupe.vmft.wasm;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Interrupts a machine's run, which Endive's code notices in each loop. It counts the thread's
 * processor time, so a busy or frozen node does not make a guest look endless.
 */
final class Watchdog {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Executor LATER =
      CompletableFuture.delayedExecutor(TICK.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);

  private final Duration limit;
  private Thread runner;
  private boolean ticking;
  private boolean halted;
  private boolean interrupted;
  private long lastSeen;
  private long spent;

  Watchdog(Duration limit) {
    this.limit = limit;
  }

  /** The calling thread begins a run. */
  synchronized void begin() {
    if (halted) {
      throw new Trap(reason());
    }
    runner = Thread.currentThread();
    lastSeen = 0;
    spent = 0;
    if (!ticking) {
      ticking = true;
      LATER.execute(this::tick);
    }
  }

  /** The calling thread has ended its run, and is left without our interrupt. */
  synchronized void end() {
    runner = null;
    if (interrupted) {
      interrupted = false;
      Thread.interrupted();
    }
  }

  synchronized void halt() {
    halted = true;
    interrupt();
  }

  /** Why a run was interrupted. */
  synchronized String reason() {
    return halted || spent < limit.toNanos()
        ? "it was halted"
        : "an endless loop: it computed for %s ms without a pause (%s.max-run)"
            .formatted(limit.toMillis(), WasmSettings.SECTION);
  }

  @SuppressWarnings("deprecation") // Thread.threadId() came with Java 19
  private synchronized void tick() {
    ticking = runner != null;
    if (!ticking) {
      return;
    }
    long seen = ManagementFactory.getThreadMXBean().getThreadCpuTime(runner.getId());
    if (seen < 0) { // the JVM does not measure it
      spent += TICK.toNanos();
    } else if (lastSeen > 0) {
      spent += seen - lastSeen;
    }
    lastSeen = seen;
    if (spent >= limit.toNanos()) {
      interrupt();
    }
    LATER.execute(this::tick);
  }

  private void interrupt() {
    if (runner != null) {
      interrupted = true;
      runner.interrupt();
    }
  }
}
