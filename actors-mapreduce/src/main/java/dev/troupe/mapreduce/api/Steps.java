package dev.troupe.mapreduce.api;

import java.util.List;
import java.util.Map;

/** Runs the jobs of a {@link Chain}, in the thread that has called the chain. */
public interface Steps {

  /**
   * A job that has ended well.
   *
   * @param folder has its output, until the chain ends or deletes it
   */
  record Step(String folder, Map<String, Long> counters) {

    /** The sum of a counter; 0 if no task has counted. */
    public long counter(String name) {
      return counters.getOrDefault(name, 0L);
    }
  }

  /** What the chain was started with. */
  List<String> inputs();

  /** What {@code -D name=value} has set; every job of the chain gets these too. */
  Parameters parameters();

  /**
   * Runs a job to its end. If it fails, this throws an unchecked exception that ends the chain.
   *
   * @param inputs the chain's own, or the folders of earlier steps
   * @param parameters of this job alone; they win over the chain's
   */
  Step run(Job job, List<String> inputs, Map<String, String> parameters)
      throws InterruptedException;

  /** Runs a job over the output of an earlier one. */
  default Step run(Job job, Step input) throws InterruptedException {
    return run(job, List.of(input.folder()), Map.of());
  }

  /** Deletes a step's output before the chain ends, so that a long chain needs little space. */
  void delete(Step step) throws InterruptedException;
}
