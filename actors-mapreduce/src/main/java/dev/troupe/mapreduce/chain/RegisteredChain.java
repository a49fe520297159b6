package dev.troupe.mapreduce.chain;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceEvent.JobAccepted;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * A chain that has not ended.
 *
 * @param steps all that have begun, by number, however short the registry's history is
 */
@InternalApi
public record RegisteredChain(JobAccepted accepted, Driver driver, SortedMap<Integer, Step> steps)
    implements KryoMessage {

  /**
   * The one driver whose requests count.
   *
   * @param attempt its fencing token, counted from 1
   * @param commits the step that becomes the output; 0 until that is decided
   */
  @InternalApi
  public record Driver(int attempt, String node, int commits) implements KryoMessage {}

  /**
   * A step that has begun.
   *
   * @param ended empty while it runs
   */
  @InternalApi
  public record Step(long hash, Optional<JobStatus> ended) implements KryoMessage {}

  public static RegisteredChain of(JobAccepted accepted) {
    return new RegisteredChain(accepted, new Driver(0, "", 0), new TreeMap<>());
  }

  public String id() {
    return accepted.job();
  }

  public boolean waits() {
    return driver.attempt() == 0;
  }

  public boolean commits() {
    return driver.commits() > 0;
  }

  /** The number of the latest step; 0 before the first. */
  public int lastStep() {
    return steps.isEmpty() ? 0 : steps.lastKey();
  }

  public RegisteredChain with(Driver next) {
    return new RegisteredChain(accepted, next, steps);
  }

  public RegisteredChain with(int number, Step step) {
    SortedMap<Integer, Step> next = new TreeMap<>(steps);
    next.put(number, step);
    return new RegisteredChain(accepted, driver, next);
  }
}
