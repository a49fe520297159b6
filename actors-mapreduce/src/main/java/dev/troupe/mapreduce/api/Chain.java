package dev.troupe.mapreduce.api;

/**
 * Several jobs, of which later ones read what earlier ones have written. Like a {@link Job} it has
 * a constructor without parameters. It runs in the process that starts it, and ends with that.
 */
public interface Chain {

  /**
   * Runs the jobs. A wrong parameter can be refused with an {@link IllegalArgumentException}.
   *
   * @return the step whose folder becomes the chain's output; all others are deleted
   */
  Steps.Step run(Steps steps) throws InterruptedException;
}
