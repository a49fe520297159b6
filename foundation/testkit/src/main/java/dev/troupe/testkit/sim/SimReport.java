package dev.troupe.testkit.sim;

import java.time.Duration;

/**
 * What happened in a simulated run that was well.
 *
 * @param <C> how it tells what was put to the test
 */
public interface SimReport<C extends Coverage<C>> {

  /** How long it took, of its own time. */
  Duration virtual();

  /** What clients asked for. */
  int calls();

  /** To how many of these there was an answer. */
  int answered();

  /** How often something was made to go wrong. */
  int faults();

  /** How often the parts of the system had something to do. */
  C exercised();
}
