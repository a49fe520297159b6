package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.task.AttemptId;
import java.util.Comparator;
import org.apache.pekko.annotation.InternalApi;

/**
 * The log of one attempt: what its JVM and its programs have printed.
 *
 * @param node where the attempt ran, and the log is
 * @param bytes its length when it was listed; it grows while the attempt runs
 */
public record TaskLog(String node, AttemptId attempt, long bytes) implements KryoMessage {

  @InternalApi
  public static final Comparator<TaskLog> ORDER =
      Comparator.comparingInt(TaskLog::step)
          .thenComparing(log -> log.attempt().task())
          .thenComparingInt(log -> log.attempt().attempt())
          .thenComparing(TaskLog::node);

  /** The number of its job among the steps of a chain that the cluster drives; else 0. */
  @InternalApi
  public int step() {
    return ChainJob.chainOf(attempt.job()).isPresent() ? ChainJob.stepNumber(attempt.job()) : 0;
  }
}
