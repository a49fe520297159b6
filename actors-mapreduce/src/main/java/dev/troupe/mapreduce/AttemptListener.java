package dev.troupe.mapreduce;

import dev.troupe.mapreduce.task.AttemptId;

/** Is told by a coordinator what becomes of its attempts. Nothing that it decides depends on it. */
@FunctionalInterface
interface AttemptListener {

  /**
   * An attempt has begun or ended. It does no harm to tell the same twice.
   *
   * @param node of the attempt's worker
   * @param why one sentence about a failure; empty otherwise
   */
  void changed(AttemptId attempt, String node, AttemptOutcome outcome, String why);
}
