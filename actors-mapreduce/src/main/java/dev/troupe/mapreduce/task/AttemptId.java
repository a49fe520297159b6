package dev.troupe.mapreduce.task;

import dev.troupe.kryo.KryoMessage;
import org.apache.pekko.annotation.InternalApi;

/**
 * One run of a task.
 *
 * @param job the id that its coordinator has given the job
 * @param attempt counted from 0
 */
public record AttemptId(String job, TaskId task, int attempt) implements KryoMessage {

  /**
   * Attempts of one incarnation of the coordinator have numbers that those of another do not reach.
   */
  @InternalApi public static final int NUMBERS_OF_AN_INCARNATION = 10_000;

  /** Also the name of a folder. */
  @Override
  public String toString() {
    return job + "-" + task + "-" + attempt;
  }
}
