package dev.troupe.raft.protocol;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Who waits for which entry of a leader's log. */
public final class Proposals {

  /** The client that proposed the entry at an index, and its own number for the command. */
  public record Waiter(long index, String client, long incarnation, long id) {}

  /** For members that do not lead: nobody waits. */
  public static final Proposals NONE = new Proposals();

  private final ArrayDeque<Waiter> waiters = new ArrayDeque<>();

  /** Adds a waiter; indexes ascend. */
  public void add(Waiter waiter) {
    waiters.add(waiter);
  }

  public int size() {
    return waiters.size();
  }

  /** Removes and returns those from {@code first} to {@code last}, both included. */
  public List<Waiter> take(long first, long last) {
    if (waiters.isEmpty() || waiters.peek().index() > last) {
      return List.of();
    }
    List<Waiter> taken = new ArrayList<>();
    while (!waiters.isEmpty() && waiters.peek().index() <= last) {
      Waiter waiter = waiters.poll();
      if (waiter.index() >= first) {
        taken.add(waiter);
      }
    }
    return taken;
  }
}
