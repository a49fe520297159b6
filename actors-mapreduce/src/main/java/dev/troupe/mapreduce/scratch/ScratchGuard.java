package dev.troupe.mapreduce.scratch;

import dev.troupe.mapreduce.scratch.EvictionRules.Shortage;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.mapreduce.worker.TaskLogFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a worker's disk. When the space is used up, it suspends all tasks, counts each job's
 * files, and evicts the largest job of the user with the most. It has its own thread, since a busy
 * dispatcher would come too late.
 */
public final class ScratchGuard implements SpaceWatch {
  private static final Logger LOG = LoggerFactory.getLogger(ScratchGuard.class);
  private static final Duration WHILE_IDLE = Duration.ofMillis(500);
  private static final Duration WHILE_FREEING = Duration.ofMillis(10);

  /** The latest logs may explain what has filled the disk. */
  private static final long LOGS_KEPT = 1 << 20;

  /** The logs kept while inodes are short: 32 short ones. */
  private static final long FEW_LOGS_KEPT = 128 << 10;

  private final ScratchFiles files;
  private final Consumer<News> listener;
  private final Thread thread;
  private volatile Set<String> jobs = Set.of();
  private volatile boolean closed;

  // The thread's own.
  private final Set<String> evicted = new HashSet<>();
  private News told = new Enough();
  private long sinceNanos;

  /** As {@link Shortage#before}; null while there is space. */
  private Map<String, Long> before;

  private ScratchGuard(ScratchSpace space, ScratchFiles files, Consumer<News> listener) {
    this.files = files;
    this.listener = listener;
    this.thread = new Thread(() -> run(space), "troupe-scratch");
  }

  public static Starter within(ScratchSpace space, ScratchFiles files) {
    return listener -> new ScratchGuard(space, files, listener).start();
  }

  private ScratchGuard start() {
    thread.setDaemon(true);
    thread.start();
    return this;
  }

  @Override
  public void watch(Set<String> now) {
    jobs = Set.copyOf(now);
    LockSupport.unpark(thread);
  }

  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }

  private void run(ScratchSpace space) {
    while (!closed) {
      Duration pause = WHILE_IDLE;
      try {
        pause = check(space, jobs);
      } catch (RuntimeException e) {
        LOG.warn("The room of jobs could not be checked", e);
      }
      LockSupport.parkNanos(pause.toNanos());
    }
    files.processes().get().suspend(false);
  }

  private Duration check(ScratchSpace space, Set<String> present) {
    evicted.removeIf(job -> !present.contains(job) && !files.bytesOf(Set.of()).containsKey(job));
    long left = space.measure();
    files.processes().get().suspend(left < 0);
    if (left < 0) {
      return free(space, present);
    }
    before = null;
    tell(new Enough());
    boolean idle = present.isEmpty() && !files.processes().get().exist();
    return idle ? WHILE_IDLE : EvictionRules.nextCheck(left);
  }

  private Duration free(ScratchSpace space, Set<String> present) {
    Shortage shortage = shortage(space, present);
    if (shortage.missing() <= 0) {
      return Duration.ZERO;
    }
    long largest = shortage.now().values().stream().reduce(shortage.deleting(), Math::max);
    if (files.logBytes() > Math.max(largest, space.lacksInodes() ? FEW_LOGS_KEPT : LOGS_KEPT)) {
      files.logs().ifPresent(TaskLogFolder::deleteOlderHalf);
    }
    if (shortage.now().isEmpty()) {
      before = null;
      tell(new Full(space.limit()));
      return WHILE_IDLE;
    }
    tell(new Freeing());
    EvictionRules.victim(shortage)
        .ifPresent(
            job -> evict(job, present.contains(job), shortage.now().get(job), space.limit()));
    return WHILE_FREEING;
  }

  /** Measures last, or bytes that are freed meanwhile would be missing and belong to nobody. */
  private Shortage shortage(ScratchSpace space, Set<String> present) {
    Map<String, Long> now = files.bytesOf(present);
    long deleting = evicted.stream().mapToLong(job -> now.getOrDefault(job, 0L)).sum();
    now.keySet().removeAll(evicted);
    if (before == null) {
      before = now;
      sinceNanos = System.nanoTime();
    }
    Duration age = Duration.ofNanos(System.nanoTime() - sinceNanos);
    return new Shortage(-space.recount(), age, before, now, deleting);
  }

  private void evict(String job, boolean hasTasks, long bytes, String limit) {
    String cause = "the job's files have reached " + (bytes >> 20) + " MiB; " + limit;
    before = null;
    if (hasTasks) {
      listener.accept(new Evicted(job, cause)); // before an attempt can miss a file
      files.processes().get().kill(job);
    } else {
      files.processes().get().fail(job, "no room for the chain's driver: " + cause);
    }
    evicted.add(job);
    try {
      Folders.delete(files.jobs().resolve(job));
    } catch (IOException e) {
      LOG.debug("The worker deletes the rest of {} when its attempts have ended", job, e);
    }
    LOG.warn("Job {} has no room on this node: {}", job, cause);
  }

  private void tell(News news) {
    if (!news.equals(told)) {
      told = news;
      listener.accept(news);
    }
  }
}
