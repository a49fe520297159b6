package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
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
      Comparator.comparing((TaskLog log) -> log.attempt().task())
          .thenComparingInt(log -> log.attempt().attempt())
          .thenComparing(TaskLog::node);
}
