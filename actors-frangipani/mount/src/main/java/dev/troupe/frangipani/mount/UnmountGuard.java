package dev.troupe.frangipani.mount;

import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Keeps the folder busy while a change that a program has heard of is not written. Linux does not
 * let FUSE delay an unmount, so it must refuse one that would come too early.
 */
final class UnmountGuard {
  private final Supplier<Runnable> hold;
  private final Executor holder;
  private Runnable release;
  private long changes;
  private long written;

  /**
   * @param hold makes the folder busy, and returns what undoes that
   * @param holder one thread that serves no requests, since {@code hold} may cause one
   */
  UnmountGuard(Supplier<Runnable> hold, Executor holder) {
    this.hold = hold;
    this.holder = holder;
  }

  /** Counts a change. If this is false, send its reply by {@link #holdThen}. */
  synchronized boolean holdsForChange() {
    changes++;
    return release != null;
  }

  void holdThen(Runnable reply) {
    holder.execute(
        () -> {
          if (!isHolding()) {
            take(hold.get());
          }
          reply.run();
        });
  }

  private synchronized void take(Runnable undo) {
    release = undo;
    onWritten(written);
  }

  synchronized boolean isHolding() {
    return release != null;
  }

  /** The number of changes so far, for {@link #onWritten}. */
  synchronized long changes() {
    return changes;
  }

  /** So many changes are written, or are no longer to be waited for. */
  synchronized void onWritten(long count) {
    written = Math.max(written, count);
    if (release != null && written == changes) {
      release.run();
      release = null;
    }
  }
}
