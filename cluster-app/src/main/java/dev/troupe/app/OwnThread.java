package dev.troupe.app;

import java.util.concurrent.ThreadFactory;
import org.apache.pekko.annotation.InternalApi;

/**
 * Runs blocking work in the background. On two processors, Java 25's common pool has one thread.
 */
@InternalApi
public final class OwnThread {

  private OwnThread() {}

  public static void execute(Runnable task) {
    daemons("troupe-background").newThread(task).start();
  }

  /** Makes threads that do not keep the JVM alive. */
  public static ThreadFactory daemons(String name) {
    return task -> {
      Thread thread = new Thread(task, name);
      thread.setDaemon(true);
      return thread;
    };
  }
}
