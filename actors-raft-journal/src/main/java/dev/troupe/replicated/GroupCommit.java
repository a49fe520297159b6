package dev.troupe.replicated;

import dev.troupe.raft.RaftClock;
import dev.troupe.replicated.GroupAccess.Outcome;
import dev.troupe.replicated.GroupMessage.Batch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Makes one entry of the log out of the small writes that come while another is under way, so that
 * they share a round of Raft. At most one write waits for each persistence id. Any thread may call.
 */
final class GroupCommit {
  private static final int LENGTH_BYTES = 8;

  /** A larger write gains nothing, and goes alone. */
  private static final int LARGE_BYTES = 16 << 10;

  private record Write(byte[] command, long deadline, Consumer<Outcome> onOutcome) {}

  private final GroupAccess access;
  private final RaftClock clock;
  private final int entryBytes;
  private final ArrayDeque<Write> waiting = new ArrayDeque<>();
  private boolean underWay;

  GroupCommit(GroupAccess access, RaftClock clock, int entryBytes) {
    this.access = access;
    this.clock = clock;
    this.entryBytes = entryBytes;
  }

  /** As {@link GroupAccess#ask}; it may fail before its time, together with an older write. */
  void ask(byte[] command, long nanos, Consumer<Outcome> onOutcome) {
    if (command.length > LARGE_BYTES) {
      access.ask(false, command, nanos, onOutcome);
    } else if (add(new Write(command, clock.monotonicNanos() + nanos, onOutcome))) {
      sendNext();
    }
  }

  private synchronized boolean add(Write write) {
    waiting.add(write);
    boolean first = !underWay;
    underWay = true;
    return first;
  }

  private synchronized List<Write> take() {
    List<Write> taken = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty()) {
      bytes += waiting.element().command().length + LENGTH_BYTES;
      if (bytes > entryBytes && !taken.isEmpty()) {
        break;
      }
      taken.add(waiting.remove());
    }
    underWay = !taken.isEmpty();
    return taken;
  }

  private void sendNext() {
    List<Write> writes = take();
    if (writes.isEmpty()) {
      return;
    }
    long now = clock.monotonicNanos();
    long nanos = Long.MAX_VALUE;
    List<byte[]> commands = new ArrayList<>(writes.size());
    for (Write write : writes) {
      nanos = Math.min(nanos, write.deadline() - now);
      commands.add(write.command());
    }
    access.ask(
        false,
        Wire.bytes(new Batch(commands)),
        Math.max(1, nanos),
        outcome -> {
          sendNext();
          answer(writes, outcome);
        });
  }

  private static void answer(List<Write> writes, Outcome outcome) {
    if (outcome.failure() != null) {
      writes.forEach(write -> write.onOutcome().accept(outcome));
      return;
    }
    Iterator<byte[]> replies = Wire.read(Batch.class, outcome.reply()).messages().iterator();
    writes.forEach(write -> write.onOutcome().accept(new Outcome(replies.next(), null)));
  }
}
