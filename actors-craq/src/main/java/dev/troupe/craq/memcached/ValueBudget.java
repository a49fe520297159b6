package dev.troupe.craq.memcached;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Bounds the bytes of large values that a port reads or writes at once; first come, first served.
 */
final class ValueBudget {
  private record Waiting(int bytes, Runnable granted) {}

  /** At most one for each connection. */
  private final Queue<Waiting> queue = new ArrayDeque<>();

  private long left;

  ValueBudget(long bytes) {
    left = bytes;
  }

  /** If false, the bytes are taken later, and the callback then runs on any thread. */
  synchronized boolean take(int bytes, Runnable granted) {
    if (queue.isEmpty() && bytes <= left) {
      left -= bytes;
      return true;
    }
    queue.add(new Waiting(bytes, granted));
    return false;
  }

  synchronized void giveBack(int bytes) {
    left += bytes;
    while (!queue.isEmpty() && queue.peek().bytes() <= left) {
      Waiting next = queue.remove();
      left -= next.bytes();
      next.granted().run();
    }
  }

  synchronized boolean isContended() {
    return !queue.isEmpty();
  }
}
