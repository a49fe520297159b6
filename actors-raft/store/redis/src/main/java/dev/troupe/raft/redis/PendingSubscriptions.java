package dev.troupe.raft.redis;

import dev.troupe.raft.redis.feed.Loop;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The subscriptions that a node has received, and that are not effective yet. Redis executes
 * commands as they come, so programs publish over a second connection without awaiting the
 * confirmation. Here such a command waits for them. Safe for any thread.
 */
final class PendingSubscriptions {
  private static final Set<String> MAY_PUBLISH = Set.of("publish", "eval", "evalsha", "troupe.do");

  /** A subscription needs all groups; one without a leader must not stop the others for long. */
  private static final long LONGEST_HOLD_MILLIS = 3_000;

  private final AtomicLong last = new AtomicLong();
  private final NavigableSet<Long> pending = new ConcurrentSkipListSet<>();

  /** Returns what ends it. */
  Runnable add(Loop loop) {
    long number = last.incrementAndGet();
    pending.add(number);
    Runnable cancelTimer = loop.after(LONGEST_HOLD_MILLIS, () -> pending.remove(number));
    return () -> {
      cancelTimer.run();
      pending.remove(number);
    };
  }

  /** Keeps a command that may publish behind the subscriptions that have come before it. */
  void order(CommandSpec command, Pipeline pipeline) {
    if (!pending.isEmpty() && MAY_PUBLISH.contains(command.name())) {
      long before = last.get();
      pipeline.holdWhile(() -> pending.floor(before) != null);
    }
  }
}
