package dev.troupe.app.sim;

import dev.troupe.testkit.sim.Coverage;
import dev.troupe.testkit.sim.SimReport;
import java.time.Duration;
import java.util.Locale;

/**
 * What all runs so far have come to.
 *
 * @param <C> how they tell what was put to the test
 */
final class Tally<C extends Coverage<C>> {

  private static final double NANOS_PER_HOUR = Duration.ofHours(1).toNanos();

  private final long began = System.nanoTime();
  private long runs;
  private long calls;
  private long answered;
  private long faults;
  private C exercised;
  private Duration virtual = Duration.ZERO;

  synchronized void add(SimReport<C> report) {
    runs++;
    calls += report.calls();
    answered += report.answered();
    faults += report.faults();
    exercised = exercised == null ? report.exercised() : exercised.plus(report.exercised());
    virtual = virtual.plus(report.virtual());
  }

  synchronized long runs() {
    return runs;
  }

  /** How much virtual time goes by in real time. */
  synchronized String speed() {
    double hours = (System.nanoTime() - began) / NANOS_PER_HOUR;
    return String.format(
        Locale.ROOT, "%.1f virtual hours an hour", virtual.toNanos() / NANOS_PER_HOUR / hours);
  }

  synchronized String summary() {
    double minutes = (System.nanoTime() - began) * 60 / NANOS_PER_HOUR;
    return String.format(
        Locale.ROOT,
        "%,d seeds; %,d operations, %,d of them answered; %,d faults; %.2f virtual hours in %.1f minutes (%s)",
        runs,
        calls,
        answered,
        faults,
        virtual.toNanos() / NANOS_PER_HOUR,
        minutes,
        speed());
  }

  /**
   * How often the parts of the system had something to do: what is zero was not put to the test.
   */
  synchronized String exercised() {
    return "Exercised: " + (exercised == null ? "nothing" : exercised.inWords());
  }
}
