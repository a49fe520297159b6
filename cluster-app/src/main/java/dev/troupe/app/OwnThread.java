package dev.troupe.app;

import dev.troupe.net.Daemons;

/**
 * Runs blocking work in the background. On two processors, Java 25's common pool has one thread.
 */
public final class OwnThread {

  private OwnThread() {}

  public static void execute(Runnable task) {
    Daemons.start("troupe-background", task);
  }
}
