package dev.troupe.mapreduce.coordinator;

import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.task.AttemptId;

/** Observes the attempts of a coordinator, whose decisions never depend on it. */
@FunctionalInterface
public interface AttemptListener {

  /**
   * An attempt has begun or ended. It does no harm to tell the same twice.
   *
   * @param node of the attempt's worker
   * @param why one sentence about a failure; empty otherwise
   */
  void changed(AttemptId attempt, String node, AttemptOutcome outcome, String why);
}
