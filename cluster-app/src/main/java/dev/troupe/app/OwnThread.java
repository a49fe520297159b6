package dev.troupe.app;

import org.apache.pekko.annotation.InternalApi;

/**
 * Runs blocking work in the background. On two processors, Java 25's common pool has one thread.
 */
@InternalApi
public final class OwnThread {

  private OwnThread() {}

  public static void execute(Runnable task) {
    Thread thread = new Thread(task, "troupe-background");
    thread.setDaemon(true);
    thread.start();
  }
}
