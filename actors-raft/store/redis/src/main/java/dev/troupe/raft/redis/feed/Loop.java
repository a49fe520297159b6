package dev.troupe.raft.redis.feed;

import java.util.concurrent.Executor;
import org.apache.pekko.annotation.InternalApi;

/** The one thread on which a {@link Hub} does all its work. */
@InternalApi
public interface Loop extends Executor {
  /** Returns what cancels the task. */
  Runnable after(long millis, Runnable task);
}
