package dev.troupe.frangipani.mount;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.troupe.frangipani.workstation.VfsCall;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Has the kernel write and drop all pages of a file while programs go on using them.
 *
 * <p>A round holds new reads of pages back, and invalidates the ranges between them. A later read
 * may lock a page for which the invalidation then waits. So a round that stalls serves the reads,
 * and another round follows with more time.
 */
final class PageRecaller {
  /** Lets a program use the page that it has just got, or two mounts might never get on. */
  private static final long PAUSE_MILLIS = 5;

  private static final long FIRST_TIMEOUT_MILLIS = 20;
  private static final long MAX_TIMEOUT_MILLIS = 10_000;

  private record Read(long from, long to, Runnable serve) {}

  private final Consumer<ByteBuffer> notifier;
  private final Executor rounds = Notifications.thread("fuse-recalls");
  private final Executor sender = Notifications.thread("fuse-recall-sender");
  private final Map<Long, VfsCall<Void>> recalls = new HashMap<>();
  private final Map<Long, List<Read>> held = new HashMap<>();

  /** The files of which the kernel has written a page since the last check. */
  private final Set<Long> progressing = new HashSet<>();

  PageRecaller(Consumer<ByteBuffer> notifier) {
    this.notifier = notifier;
  }

  synchronized void recall(long node, VfsCall<Void> done) {
    if (recalls.putIfAbsent(node, done) == null) {
      rounds.execute(() -> run(node, done));
    }
  }

  /** True if the read has to wait; {@code serve} runs later then. */
  synchronized boolean holds(long node, long offset, int size, Runnable serve) {
    List<Read> reads = held.get(node);
    return reads != null && reads.add(new Read(offset, offset + size, serve));
  }

  synchronized void onPagesWritten(long node) {
    if (held.containsKey(node)) {
      progressing.add(node);
    }
  }

  private void run(long node, VfsCall<Void> done) {
    long timeout = FIRST_TIMEOUT_MILLIS;
    while (!dropsAll(node, timeout)) {
      timeout = Math.min(2 * timeout, MAX_TIMEOUT_MILLIS);
    }
    done.start((nothing, failure) -> end(node).forEach(read -> read.serve().run()));
  }

  private boolean dropsAll(long node, long timeout) {
    hold(node);
    LockSupport.parkNanos(MILLISECONDS.toNanos(PAUSE_MILLIS));
    List<ByteBuffer> messages = invalidations(node);
    CompletableFuture<Void> sent =
        CompletableFuture.runAsync(() -> messages.forEach(notifier), sender);
    while (!sent.thenApply(none -> true).completeOnTimeout(false, timeout, MILLISECONDS).join()) {
      if (mayWaitForRead(node)) {
        letGo(node).forEach(read -> read.serve().run());
        sent.join();
        return false;
      }
    }
    return true;
  }

  private synchronized List<ByteBuffer> invalidations(long node) {
    List<ByteBuffer> messages = new ArrayList<>();
    held.get(node).sort(Comparator.comparingLong(Read::from));
    long from = 0;
    for (Read read : held.get(node)) {
      if (from < read.from()) {
        messages.add(Notifications.pageInvalidation(node, from, read.from() - from));
      }
      from = Math.max(from, read.to());
    }
    messages.add(Notifications.pageInvalidation(node, from, Notifications.TO_THE_END));
    return messages;
  }

  private synchronized void hold(long node) {
    held.put(node, new ArrayList<>());
  }

  private synchronized boolean mayWaitForRead(long node) {
    return !progressing.remove(node) && !held.get(node).isEmpty();
  }

  private synchronized List<Read> letGo(long node) {
    progressing.remove(node);
    return held.remove(node);
  }

  private synchronized List<Read> end(long node) {
    recalls.remove(node);
    return letGo(node);
  }
}
