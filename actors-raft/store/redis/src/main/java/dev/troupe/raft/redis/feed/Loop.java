package dev.troupe.raft.redis.feed;

import java.util.concurrent.Executor;

/** The one thread on which a {@link Hub} does all its work. */
public interface Loop extends Executor {
  /** Returns what cancels the task. */
  Runnable after(long millis, Runnable task);
}
