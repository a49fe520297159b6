package dev.troupe.mapreduce;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import java.util.List;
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
 * @param inputs the paths and patterns that it was given; of many only the first
 * @param omittedInputs how many further ones it has
 */
@Growing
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
    long endedMillis,
    List<String> inputs,
    int omittedInputs)
    implements KryoMessage {

  /** The registry keeps thousands of statuses, and sends them all in one list. */
  private static final int MAX_INPUT_CHARS = 1_000;

  /** The error of a job that was killed. */
  @InternalApi public static final String KILLED = "killed";

  /** A status that names no inputs. */
  public JobStatus(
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
      long endedMillis) {
    this(
        job,
        name,
        outputFolder,
        phase,
        maps,
        reduces,
        workers,
        failures,
        counters,
        error,
        acceptedMillis,
        endedMillis,
        List.of(),
        0);
  }

  /** This status with as many of these inputs as it has space for. */
  @InternalApi
  public JobStatus withInputs(List<String> all) {
    int count = 0;
    for (long chars = 0; count < all.size(); count++) {
      chars += all.get(count).length() + 1;
      if (chars > MAX_INPUT_CHARS) {
        break;
      }
    }
    return with(phase, counters, error, List.copyOf(all.subList(0, count)), all.size() - count);
  }

  /** This status with other counters. */
  @InternalApi
  public JobStatus withCounters(SortedMap<String, Long> others) {
    return with(phase, others, error, inputs, omittedInputs);
  }

  /** This status after a failure. */
  @InternalApi
  public JobStatus failed(String why) {
    return with(JobPhase.FAILED, counters, why, inputs, omittedInputs);
  }

  /** The same for a list of many: without counters, and the first line of the error. */
  @InternalApi
  public JobStatus inShort() {
    return with(
        phase, new TreeMap<>(), error.lines().findFirst().orElse(""), inputs, omittedInputs);
  }

  private JobStatus with(
      JobPhase newPhase,
      SortedMap<String, Long> newCounters,
      String newError,
      List<String> named,
      int omitted) {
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
        endedMillis,
        named,
        omitted);
  }
}
