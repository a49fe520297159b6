package dev.troupe.mapreduce;

import dev.troupe.kryo.KryoMessage;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * How a job stands.
 *
 * @param job its id
 * @param name what its owner calls it
 * @param outputFolder where its result is, or will be
 * @param phase how far it is
 * @param maps the map tasks
 * @param reduces the reduce tasks
 * @param workers how many workers are there for it
 * @param failures how many attempts have failed so far
 * @param counters sums over all tasks that are done, by name
 * @param error why it has failed, with the stack trace of the user's own code; empty if it has not
 * @param acceptedMillis time of day at which it was accepted
 * @param endedMillis time of day at which it ended; 0 before
 */
public record JobStatus(
    String job,
    String name,
    String outputFolder,
    JobPhase phase,
    TaskCount maps,
    TaskCount reduces,
    int workers,
    int failures,
    SortedMap<String, Long> counters,
    String error,
    long acceptedMillis,
    long endedMillis)
    implements KryoMessage {

  /** The error of a job that was killed. */
  @InternalApi public static final String KILLED = "killed";

  /** This status with other counters. */
  @InternalApi
  public JobStatus withCounters(SortedMap<String, Long> others) {
    return with(phase, others, error);
  }

  /** This status after a failure. */
  @InternalApi
  public JobStatus failed(String why) {
    return with(JobPhase.FAILED, counters, why);
  }

  /** The same for a list of many: without counters, and the first line of the error. */
  @InternalApi
  public JobStatus inShort() {
    return with(phase, new TreeMap<>(), error.lines().findFirst().orElse(""));
  }

  private JobStatus with(JobPhase newPhase, SortedMap<String, Long> newCounters, String newError) {
    return new JobStatus(
        job,
        name,
        outputFolder,
        newPhase,
        maps,
        reduces,
        workers,
        failures,
        newCounters,
        newError,
        acceptedMillis,
        endedMillis);
  }
}
