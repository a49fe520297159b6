package dev.troupe.net;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Says yes once in a while. */
final class Seldom {

  private final long nanos;
  private final AtomicLong next = new AtomicLong(System.nanoTime());

  Seldom(Duration interval) {
    this.nanos = interval.toNanos();
  }

  boolean ask() {
    long due = next.get();
    long now = System.nanoTime();
    return now - due >= 0 && next.compareAndSet(due, now + nanos);
  }
}
