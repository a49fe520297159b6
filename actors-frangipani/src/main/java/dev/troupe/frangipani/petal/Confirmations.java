package dev.troupe.frangipani.petal;

import java.util.ArrayList;
import java.util.List;

/**
 * The confirmations for the reads of a server's primaries that have the same other members. A
 * member answers for its whole epoch, so one round serves all reads that had come before it began.
 */
final class Confirmations {
  private record Waiting(Members members, Runnable whenConfirmed) {}

  private final List<Waiting> waiting = new ArrayList<>();
  private boolean isUnderWay;

  /** These members must have no order under way, since the round may become theirs. */
  void add(Members members, Runnable whenConfirmed) {
    waiting.add(new Waiting(members, whenConfirmed));
    beginRound();
  }

  private void beginRound() {
    if (isUnderWay || waiting.isEmpty()) {
      return;
    }
    List<Waiting> round = List.copyOf(waiting);
    waiting.clear();
    isUnderWay = true;
    Members asking = round.get(0).members();
    asking.confirm(
        () -> {
          for (Waiting read : round) {
            read.members().learnFreeSpace(asking);
            read.whenConfirmed().run();
          }
          isUnderWay = false;
          beginRound();
        });
  }
}
