package dev.troupe.testkit.sim;

import java.time.Duration;
import java.util.function.Predicate;
import org.apache.pekko.annotation.InternalApi;

/**
 * A {@link SimReport} that tells by {@link Counts} what was put to the test.
 *
 * @param seed what decided the run
 * @param virtual how long it took, of its own time
 * @param calls what clients asked for
 * @param answered to how many of them there was an answer
 * @param faults how often something was made to go wrong
 * @param exercised how often the parts of the system had something to do
 * @param steps tasks that ran
 * @param traceHash stands for the whole run: two runs that differ in anything differ in it
 */
@InternalApi
public record CountedReport(
    long seed,
    Duration virtual,
    int calls,
    int answered,
    int faults,
    Counts exercised,
    long steps,
    long traceHash)
    implements SimReport<Counts> {

  /**
   * Of a run that has come to its end.
   *
   * @param isLoad which groups of {@link Sim#events} are what clients do; all others are faults
   */
  public static CountedReport of(
      Sim sim, int calls, int answered, Predicate<String> isLoad, Counts exercised) {
    return new CountedReport(
        sim.seed(),
        sim.now(),
        calls,
        answered,
        (int) sim.happened().stream().filter(event -> !isLoad.test(event.group())).count(),
        exercised.with("crashes", sim.nodes().stream().mapToLong(node -> node.lives() - 1).sum()),
        sim.steps(),
        sim.traceHash());
  }
}
