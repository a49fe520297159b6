package dev.troupe.testkit.sim;

/**
 * How often the parts of a system had something to do in simulated runs: what is zero was not put
 * to the test.
 *
 * @param <C> the type itself
 */
public interface Coverage<C extends Coverage<C>> {

  /** Of the runs of both. */
  C plus(C other);

  /** In one line, for people. */
  String inWords();
}
