package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.protocol.TimedAttempt;
import dev.troupe.mapreduce.protocol.Timeline;
import dev.troupe.mapreduce.task.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The attempts of one job: all that run, and the latest that have ended. Unusual ones have space of
 * their own, so that the many that go well do not push them out.
 */
final class JobAttempts {

  static final int MAX_USUAL = 1_000;
  static final int MAX_UNUSUAL = 500;

  /** So that a time line fits into one message, however many attempts run. */
  static final int MAX_SHOWN = 2_000;

  private static final int MAX_TAKEOVERS = 50;

  private record Key(TaskId task, int attempt) {}

  private final String job;
  private final NavigableMap<Key, TimedAttempt> attempts =
      new TreeMap<>(Comparator.comparing(Key::task).thenComparingInt(Key::attempt));

  /** Those that have ended, the oldest first. */
  private final Set<Key> usual = new LinkedHashSet<>();

  private final Set<Key> unusual = new LinkedHashSet<>();
  private final List<Long> takeovers = new ArrayList<>();
  private boolean cut;

  JobAttempts(String job) {
    this.job = job;
  }

  static JobAttempts of(Timeline stored) {
    JobAttempts all = new JobAttempts(stored.job());
    stored.attempts().stream()
        .sorted(Comparator.comparingLong(TimedAttempt::endedMillis))
        .forEach(all::put);
    all.takeovers.addAll(stored.takeovers());
    all.cut = stored.cut();
    return all;
  }

  int size() {
    return attempts.size();
  }

  void apply(AttemptChange change) {
    if (change.isTakeover()) {
      takeOver(change.millis());
      return;
    }
    TimedAttempt known = attempts.get(new Key(change.task(), change.attempt()));
    AttemptOutcome next = change.outcome();
    if (known == null) {
      put(begin(change).with(next, change.why(), change.millis()));
    } else if (known.runs() || known.outcome() == AttemptOutcome.LOST) {
      // A worker that was taken for lost may be there after all.
      if (next != known.outcome()) {
        put(known.with(next, change.why(), change.millis()));
      }
    } else if (known.outcome() == AttemptOutcome.DONE && next == AttemptOutcome.OUTPUT_LOST) {
      put(known.with(next, "", known.endedMillis()));
    } else if (known.outcome() == AttemptOutcome.STOPPED && next == AttemptOutcome.DONE) {
      put(known.with(next, "", change.millis())); // it was ready before the order reached it
    }
  }

  /** The new coordinator knows of no attempt. Those that still run come back with the reports. */
  private void takeOver(long millis) {
    for (TimedAttempt open : attempts.values().stream().filter(TimedAttempt::runs).toList()) {
      put(open.with(AttemptOutcome.LOST, "", millis));
    }
    takeovers.add(millis);
    if (takeovers.size() > MAX_TAKEOVERS) {
      takeovers.remove(0);
    }
  }

  private TimedAttempt begin(AttemptChange change) {
    TaskId task = change.task();
    Collection<TimedAttempt> earlier =
        attempts.subMap(new Key(task, 0), new Key(task, change.attempt())).values();
    boolean backup = earlier.stream().anyMatch(TimedAttempt::runs);
    // An order that a busy worker has declined ends as stopped, and nothing has run.
    boolean ran = earlier.stream().anyMatch(before -> before.outcome() != AttemptOutcome.STOPPED);
    return new TimedAttempt(
        task,
        change.attempt(),
        change.node(),
        ran && !backup,
        backup,
        AttemptOutcome.RUNNING,
        "",
        change.millis(),
        0);
  }

  private void put(TimedAttempt attempt) {
    Key key = new Key(attempt.task(), attempt.attempt());
    attempts.put(key, attempt);
    usual.remove(key);
    unusual.remove(key);
    if (attempt.runs()) {
      return;
    }
    Set<Key> ended = attempt.isUnusual() ? unusual : usual;
    ended.add(key);
    if (ended.size() > (attempt.isUnusual() ? MAX_UNUSUAL : MAX_USUAL)) {
      Key oldest = ended.iterator().next();
      ended.remove(oldest);
      attempts.remove(oldest);
      cut = true;
    }
  }

  Timeline toSnapshot() {
    return new Timeline(job, List.copyOf(attempts.values()), List.copyOf(takeovers), cut);
  }

  /**
   * What people are shown, in the order in which the attempts began.
   *
   * @param endedMillis when the job ended, and with it all that ran; 0 if it has not
   */
  Timeline shown(long endedMillis) {
    List<TimedAttempt> shown =
        attempts.values().stream()
            .sorted(Comparator.comparing(attempt -> !attempt.isUnusual()))
            .limit(MAX_SHOWN)
            .map(
                attempt ->
                    attempt.runs() && endedMillis > 0
                        ? attempt.with(AttemptOutcome.STOPPED, "", endedMillis)
                        : attempt)
            .sorted(Comparator.comparingLong(TimedAttempt::beganMillis))
            .toList();
    return new Timeline(job, shown, List.copyOf(takeovers), cut || shown.size() < size());
  }
}
