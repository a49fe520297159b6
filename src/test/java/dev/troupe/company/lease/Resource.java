package dev.troupe.company.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A number for each lease. It refuses a token below the highest that it has seen for that lease.
 */
final class Resource {
  static final long REFUSED = -1;

  /** A request, and the number that was stored after it. */
  record Act(
      String process, String lease, long token, boolean write, boolean accepted, long stored) {}

  private final Map<String, Long> highest = new HashMap<>();
  private final Map<String, Long> numbers = new HashMap<>();
  private final List<Act> history = new ArrayList<>();
  private final List<String> overlaps = new ArrayList<>();
  private final Set<String> delayedLeases = new HashSet<>();
  private String delayedProcess;

  synchronized long read(String process, String lease, long token) throws InterruptedException {
    long reply = reply(new Act(process, lease, token, false, admits(lease, token), number(lease)));
    while (process.equals(delayedProcess)) {
      delayedLeases.add(lease);
      wait();
    }
    return reply;
  }

  synchronized long write(String process, String lease, long token, long number) {
    boolean accepted = admits(lease, token);
    if (accepted) {
      numbers.put(lease, number);
    }
    return reply(new Act(process, lease, token, true, accepted, number(lease)));
  }

  private boolean admits(String lease, long token) {
    return highest.merge(lease, token, Math::max) == token;
  }

  private long number(String lease) {
    return numbers.getOrDefault(lease, 0L);
  }

  private long reply(Act act) {
    history.add(act);
    return act.accepted() ? act.stored() : REFUSED;
  }

  /** Keeps the actors of this process between their look at the token and their write. */
  synchronized void delayReadsOf(String process) {
    delayedProcess = process;
  }

  synchronized Set<String> delayedLeases() {
    return Set.copyOf(delayedLeases);
  }

  synchronized void endDelay() {
    delayedProcess = null;
    delayedLeases.clear();
    notifyAll();
  }

  synchronized void noteOverlap(String what) {
    overlaps.add(what);
  }

  /** The present position in the history. */
  synchronized int mark() {
    return history.size();
  }

  synchronized List<Act> since(int mark) {
    return List.copyOf(history.subList(mark, history.size()));
  }

  /** By lease, the last accepted write since the mark. */
  Map<String, Act> lastWrites(int mark) {
    Map<String, Act> last = new HashMap<>();
    since(mark).stream()
        .filter(act -> act.write() && act.accepted())
        .forEach(act -> last.put(act.lease(), act));
    return last;
  }

  synchronized void judge() {
    assertThat(overlaps).as("leases still held after a successor has acted").isEmpty();
    Map<Long, String> owners = new HashMap<>();
    Map<String, Long> tokens = new HashMap<>();
    Map<String, Long> writes = new HashMap<>();
    for (Act act : history) {
      assertThat(owners.computeIfAbsent(act.token(), token -> act.process()))
          .as("a token belongs to one process: %s", act)
          .isEqualTo(act.process());
      if (act.accepted()) {
        assertThat(act.token())
            .as("accepted tokens never go back: %s", act)
            .isGreaterThanOrEqualTo(tokens.getOrDefault(act.lease(), 0L));
        tokens.put(act.lease(), act.token());
      }
      assertThat(act.stored())
          .as("an accepted write adds one, and no other act has an effect: %s", act)
          .isEqualTo(writes.merge(act.lease(), act.write() && act.accepted() ? 1L : 0L, Long::sum));
    }
  }
}
