package dev.troupe.mapreduce.registry;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.protocol.AttemptOutcome;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;

/**
 * An event of the {@link AttemptHistory}.
 *
 * @param task null if a new coordinator has taken over the job
 * @param millis time of day
 */
public record AttemptChange(
    String job,
    TaskId task,
    int attempt,
    String node,
    AttemptOutcome outcome,
    String why,
    long millis)
    implements KryoMessage, AttemptHistory.Command {

  /** The whole text and the trace are in the job's error. */
  static final int MAX_WHY = 200;

  static AttemptChange of(
      AttemptId id, String node, AttemptOutcome outcome, String why, long millis) {
    String brief = why.length() <= MAX_WHY ? why : why.substring(0, MAX_WHY - 3) + "...";
    return new AttemptChange(id.job(), id.task(), id.attempt(), node, outcome, brief, millis);
  }

  static AttemptChange takeover(String job, long millis) {
    return new AttemptChange(job, null, 0, "", AttemptOutcome.LOST, "", millis);
  }

  boolean isTakeover() {
    return task == null;
  }
}
