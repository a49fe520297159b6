package dev.troupe.net;

import java.util.concurrent.ThreadFactory;
import org.apache.pekko.annotation.InternalApi;

/** Makes threads that do not keep the JVM alive. */
@InternalApi
public record Daemons(String name) implements ThreadFactory {

  /** Runs the work on a new thread, and returns that. */
  public static Thread start(String name, Runnable work) {
    Thread thread = new Daemons(name).newThread(work);
    thread.start();
    return thread;
  }

  @Override
  public Thread newThread(Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }
}
