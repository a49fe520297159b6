package dev.troupe.gfs.client;

import dev.troupe.gfs.GfsLimits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Bounds the bytes that a client has asked of one chunkserver. The network drops answers beyond
 * {@code troupe.net.max-waiting-bytes}, and each one would cost its reader {@code server-wait}.
 */
final class ReadWindows {

  /** Half of what may wait for one process by default. */
  static final int BYTES = 16 * GfsLimits.PIECE;

  private record Waiting(int bytes, Runnable ask, Runnable giveUp) {}

  private static final class Window {
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private long asked;
  }

  private final Map<String, Window> byNode = new HashMap<>();

  /**
   * Asks now, or when the node's window has space.
   *
   * @param giveUp runs instead if the node turns out to be silent
   */
  void enter(String node, int bytes, Runnable ask, Runnable giveUp) {
    Window window = byNode.computeIfAbsent(node, none -> new Window());
    window.waiting.add(new Waiting(bytes, ask, giveUp));
    admit(window);
  }

  /** A request has ended. Without an answer, those behind it need not wait in vain one by one. */
  void leave(String node, int bytes, boolean answered) {
    Window window = byNode.get(node);
    window.asked -= bytes;
    if (answered) {
      admit(window);
    } else {
      List<Waiting> all = List.copyOf(window.waiting);
      window.waiting.clear();
      all.forEach(one -> one.giveUp().run());
    }
  }

  private static void admit(Window window) {
    while (window.asked < BYTES && !window.waiting.isEmpty()) {
      Waiting next = window.waiting.remove();
      window.asked += next.bytes();
      next.ask().run();
    }
  }
}
