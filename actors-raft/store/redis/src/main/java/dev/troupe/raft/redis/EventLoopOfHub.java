package dev.troupe.raft.redis;

import dev.troupe.raft.redis.feed.Hub;
import dev.troupe.raft.redis.feed.Loop;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** An event loop as the {@link Hub} uses it. Once the server is closed, tasks are dropped. */
record EventLoopOfHub(EventExecutor executor) implements Loop {
  @Override
  public void execute(Runnable task) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException closed) {
      // Its connections are gone, and the group's thread must not fail for them.
    }
  }

  @Override
  public Runnable after(long millis, Runnable task) {
    if (executor.isShuttingDown()) {
      return () -> {};
    }
    var timer = executor.schedule(task, millis, TimeUnit.MILLISECONDS);
    return () -> timer.cancel(false);
  }
}
