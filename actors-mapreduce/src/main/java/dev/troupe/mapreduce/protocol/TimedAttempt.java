package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.task.TaskId;

/**
 * An attempt on a job's {@link Timeline}. Times are the coordinator's time of day.
 *
 * @param rerun whether it began because an attempt of its task had failed or was lost (§3.3)
 * @param backup whether it began beside another attempt of its task (§3.6)
 * @param why one sentence about its failure; empty if it has not failed
 * @param endedMillis when the coordinator learnt of its end; 0 before
 */
public record TimedAttempt(
    TaskId task,
    int attempt,
    String node,
    boolean rerun,
    boolean backup,
    AttemptOutcome outcome,
    String why,
    long beganMillis,
    long endedMillis)
    implements KryoMessage {

  public boolean runs() {
    return outcome == AttemptOutcome.RUNNING;
  }

  /** Whether it tells of a fault or of a slow worker, which is what people look for. */
  public boolean isUnusual() {
    return rerun
        || backup
        || !(runs() || outcome == AttemptOutcome.DONE || outcome == AttemptOutcome.STOPPED);
  }

  /** The clock of a coordinator that has taken over may be behind that of the one before. */
  public TimedAttempt with(AttemptOutcome next, String reason, long millis) {
    long ended = next == AttemptOutcome.RUNNING ? 0 : Math.max(beganMillis, millis);
    return new TimedAttempt(task, attempt, node, rerun, backup, next, reason, beganMillis, ended);
  }
}
