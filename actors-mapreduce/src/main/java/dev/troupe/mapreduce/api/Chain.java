package dev.troupe.mapreduce.api;

/**
 * Several jobs, of which later ones read what earlier ones have written. Like a {@link Job} it has
 * a constructor without parameters. It runs in the process that starts it, or on a worker if it is
 * submitted in the background or with a key. There it may run again from its beginning, and must
 * then ask for the same steps.
 */
public interface Chain {

  /**
   * Runs the jobs. A wrong parameter can be refused with an {@link IllegalArgumentException}.
   *
   * @return the step whose folder becomes the chain's output; all others are deleted
   */
  Steps.Step run(Steps steps) throws InterruptedException;
}
