package dev.troupe.mapreduce.protocol;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainDriver;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.util.List;
import java.util.SortedMap;

/** What survives a crash of the node that coordinates. */
public sealed interface MapReduceEvent extends KryoMessage {

  /** Of the registry of jobs. */
  sealed interface OfRegistry extends MapReduceEvent {
    /** The job's id. */
    String job();
  }

  /**
   * A job is to be run.
   *
   * @param splits empty, except as {@code StoredJobs} finds it
   * @param format {@link JobFormat#OF_JOBS}
   * @param packed the splits, one for each map task (§3.1, step 1)
   * @param fingerprint a hash of the job as it was submitted; 0 if that is not known
   */
  @Growing
  record JobAccepted(
      String job,
      JobSpec spec,
      List<Split> splits,
      long millis,
      int format,
      byte[] packed,
      long fingerprint)
      implements OfRegistry {

    public JobAccepted withFingerprint(long known) {
      return new JobAccepted(job, spec, splits, millis, format, packed, known);
    }
  }

  /**
   * The job has a coordinator, by its number.
   *
   * @param driver of a chain, which has no coordinator; else null
   */
  @Growing
  record JobStarted(String job, int coordinator, ChainDriver driver) implements OfRegistry {

    /** A chain has a new driver, or its driver commits. */
    public static JobStarted of(String chain, ChainDriver driver) {
      return new JobStarted(chain, RegisteredJob.WAITS, driver);
    }
  }

  /** The job is to end without a result. */
  record JobKilled(String job) implements OfRegistry {}

  /** The job has ended; its coordinator is free. */
  record JobEnded(String job, JobStatus status) implements OfRegistry {}

  /** Of a coordinator. */
  sealed interface OfCoordinator extends MapReduceEvent {}

  /** It begins a job, or goes on with the one that it had when its node crashed. */
  record CoordinatorBegan(String job) implements OfCoordinator {}

  /**
   * An attempt's output is the map task's.
   *
   * @param lengths always empty
   */
  record MapFinished(
      int map, int attempt, Address worker, long[] lengths, SortedMap<String, Long> counters)
      implements OfCoordinator {}

  /** Output of finished map tasks cannot be had any more: they are run again (§3.3). */
  record MapsLost(List<Integer> maps) implements OfCoordinator {}

  /** An attempt's output is the reduce task's; it has its place among the job's. */
  record ReduceFinished(int reduce, SortedMap<String, Long> counters) implements OfCoordinator {}

  /** An attempt has failed by itself, not because its worker was lost. */
  record AttemptFailed(TaskId task, int attempt, Fault fault) implements OfCoordinator {}

  /**
   * The job is over.
   *
   * @param error empty if it is done
   */
  record JobFinished(String error, long millis) implements OfCoordinator {}
}
