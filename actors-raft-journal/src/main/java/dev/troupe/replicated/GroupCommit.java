package dev.troupe.replicated;

import dev.troupe.raft.RaftClock;
import dev.troupe.replicated.GroupAccess.Outcome;
import dev.troupe.replicated.protocol.GroupMessage.Batch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Makes one entry of the log out of the small writes that come while another is under way, so that
 * they share a round of Raft. At most one write waits for each persistence id. Any thread may call.
 *
 * <p>Writers that are answered often write again at once. Were the next entry sent without them,
 * they would form two sets that take turns, and each write would wait for two rounds. So it is held
 * back for as long as their writes keep coming. No timer is involved, and a lone writer never
 * waits.
 */
final class GroupCommit {
  private static final int LENGTH_BYTES = 8;

  /** A larger write gains nothing, and goes alone. */
  private static final int LARGE_BYTES = 16 << 10;

  private record Write(byte[] command, long deadline, Consumer<Outcome> onOutcome) {}

  private final GroupAccess access;
  private final RaftClock clock;
  private final Executor executor;
  private final int entryBytes;
  private final ArrayDeque<Write> waiting = new ArrayDeque<>();
  private boolean underWay;

  /** So many writes wait once all writers of the last entry have written again. */
  private int expected;

  /** The executor is that of the journal, through which answers leave and new writes come. */
  GroupCommit(GroupAccess access, RaftClock clock, Executor executor, int entryBytes) {
    this.access = access;
    this.clock = clock;
    this.executor = executor;
    this.entryBytes = entryBytes;
  }

  /** As {@link GroupAccess#ask}; it may fail before its time, together with an older write. */
  void ask(byte[] command, long nanos, Consumer<Outcome> onOutcome) {
    if (command.length > LARGE_BYTES) {
      access.ask(false, command, nanos, onOutcome);
    } else if (add(new Write(command, clock.monotonicNanos() + nanos, onOutcome))) {
      gather(0);
    }
  }

  /** Sends what waits, unless writes are missing and there are more than at the check before. */
  private void gather(int before) {
    int now = waitingIfTooFew();
    if (now <= before) {
      sendNext();
      return;
    }
    executor.execute(
        () -> {
          letWritersRun();
          executor.execute(() -> gather(now));
        });
  }

  /** They may be waiting for this thread's processor. */
  @SuppressWarnings("ThreadPriorityCheck") // only the size of an entry depends on it
  private static void letWritersRun() {
    Thread.yield();
  }

  /** -1 if nothing is worth waiting for. */
  private synchronized int waitingIfTooFew() {
    return expected > 1 && waiting.size() < expected ? waiting.size() : -1;
  }

  private synchronized void expect(int answered) {
    expected = waiting.size() + answered;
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
        outcome -> executor.execute(() -> onOutcome(writes, outcome)));
  }

  private void onOutcome(List<Write> writes, Outcome outcome) {
    expect(writes.size());
    try {
      answer(writes, outcome);
    } finally {
      gather(-1);
    }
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
