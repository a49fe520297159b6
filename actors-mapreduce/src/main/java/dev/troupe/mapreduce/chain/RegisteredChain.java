package dev.troupe.mapreduce.chain;

import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A chain that has not ended.
 *
 * @param steps all that have begun, by number, however short the registry's history is; only the
 *     latest if a command drives the chain, since nothing is replayed then
 */
public record RegisteredChain(
    JobAccepted accepted, ChainDriver driver, SortedMap<Integer, Step> steps)
    implements KryoMessage {

  /**
   * A step that has begun.
   *
   * @param ended empty while it runs
   */
  public record Step(long hash, Optional<JobStatus> ended) implements KryoMessage {}

  public static RegisteredChain of(JobAccepted accepted) {
    return new RegisteredChain(accepted, new ChainDriver(0, "", 0), new TreeMap<>());
  }

  public String id() {
    return accepted.job();
  }

  public boolean waits() {
    return driver.attempt() == 0;
  }

  public boolean isOfCommand() {
    return driver.attempt() == ChainDriver.COMMAND;
  }

  public boolean commits() {
    return driver.commits() > 0;
  }

  /** The number of the latest step; 0 before the first. */
  public int lastStep() {
    return steps.isEmpty() ? 0 : steps.lastKey();
  }

  public RegisteredChain with(ChainDriver next) {
    return new RegisteredChain(accepted, next, steps);
  }

  public RegisteredChain with(int number, Step step) {
    SortedMap<Integer, Step> next = isOfCommand() ? new TreeMap<>() : new TreeMap<>(steps);
    next.put(number, step);
    return new RegisteredChain(accepted, driver, next);
  }
}
