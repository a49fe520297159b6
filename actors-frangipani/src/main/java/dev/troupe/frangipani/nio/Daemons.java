package dev.troupe.frangipani.nio;

import java.util.concurrent.ThreadFactory;

/** The threads of this package. A released example stands in it, and uses this name. */
record Daemons(String name) implements ThreadFactory {
  @Override
  public Thread newThread(Runnable work) {
    return new dev.troupe.net.Daemons(name).newThread(work);
  }
}
