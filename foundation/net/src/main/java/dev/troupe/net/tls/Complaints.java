package dev.troupe.net.tls;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.annotation.InternalApi;

/** Bounds what a log says of others who come back again and again. */
@InternalApi
public final class Complaints {

  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final int MAX = 10;

  private final Set<String> said = new HashSet<>();
  private long began = System.nanoTime();

  /** True if this may be said: once a minute, and not much else in that minute. */
  public synchronized boolean may(String complaint) {
    long now = System.nanoTime();
    if (now - began > INTERVAL.toNanos()) {
      said.clear();
      began = now;
    }
    return said.size() < MAX && said.add(complaint);
  }
}
