package dev.troupe.frangipani.petal.server;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The confirmations for the reads of a server's primaries that have the same other members. A
 * member answers for its whole epoch, so one round serves all reads that had come before it began.
 */
final class Confirmations {
  /** Asks the other members, and calls back with the free bytes of their disks. */
  interface Round {
    void begin(Consumer<Map<Long, Long>> whenConfirmed);
  }

  private record Waiting(Round own, Consumer<Map<Long, Long>> whenConfirmed) {}

  private final List<Waiting> waiting = new ArrayList<>();
  private boolean isUnderWay;

  /** The read's own round begins only if it is the first that waits. */
  void add(Round own, Consumer<Map<Long, Long>> whenConfirmed) {
    waiting.add(new Waiting(own, whenConfirmed));
    beginRound();
  }

  private void beginRound() {
    if (isUnderWay || waiting.isEmpty()) {
      return;
    }
    List<Waiting> reads = List.copyOf(waiting);
    waiting.clear();
    isUnderWay = true;
    reads
        .get(0)
        .own()
        .begin(
            free -> {
              reads.forEach(read -> read.whenConfirmed().accept(free));
              isUnderWay = false;
              beginRound();
            });
  }
}
