package dev.troupe.company.machines;

import static dev.troupe.testing.TimeFactor.dilated;

import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * How machines found together again after something was done to them.
 *
 * @param inStep after how many milliseconds all of them followed one leader and had what it had
 *     committed; negative if that was not within {@link #LIMIT}
 * @param oneCluster likewise, until each of them was Up in the same Pekko cluster, with nobody else
 * @param cluster that cluster's members, as {@link View#cluster} shows them
 */
record Recovery(long inStep, long oneCluster, String cluster) {

  static final Duration LIMIT = dilated(Duration.ofSeconds(180));

  private static final Duration POLL = Duration.ofMillis(50);

  /** What holds for less may be what was known before the links failed. */
  private static final Duration LASTING = Duration.ofSeconds(1);

  /** Since when something has held without a break. */
  private static final class Since {
    private final long start;
    private long began;
    private boolean holds;

    Since(long start) {
      this.start = start;
    }

    void see(boolean now, long at) {
      if (now && !holds) {
        began = at;
      }
      holds = now;
    }

    boolean lasts() {
      return holds && System.nanoTime() - began > LASTING.toNanos();
    }

    long millis() {
      return holds ? TimeUnit.NANOSECONDS.toMillis(began - start) : -1;
    }
  }

  /**
   * Waits for it.
   *
   * @param start from when the time is counted, by {@link System#nanoTime}
   */
  static Recovery await(Collection<Machine> machines, long start) throws InterruptedException {
    Since inStep = new Since(start);
    Since oneCluster = new Since(start);
    String wanted = machines.stream().map(Machine::name).sorted().collect(Collectors.joining(" "));
    long deadline = System.nanoTime() + LIMIT.toNanos();
    long committed = Long.MAX_VALUE;
    View view;
    do {
      long at = System.nanoTime();
      view = new View(machines);
      inStep.see(view.isInStep(committed), at);
      oneCluster.see(view.cluster().equals(wanted), at);
      committed = view.commit();
      Thread.sleep(POLL.toMillis());
    } while (System.nanoTime() < deadline && !(inStep.lasts() && oneCluster.lasts()));
    return new Recovery(inStep.millis(), oneCluster.millis(), view.cluster());
  }
}
