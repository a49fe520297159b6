package dev.troupe.mapreduce;

import dev.troupe.kryo.Growing;
import dev.troupe.kryo.KryoMessage;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.RegisteredChain;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.net.Address;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.annotation.InternalApi;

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
   * @param splits one for each map task (§3.1, step 1), unless they are packed
   * @param format of its coordinator's journal and orders; 0 for that of release 0.2
   * @param packed the splits, if the job has the current format; else null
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

    /** Without a fingerprint. */
    public JobAccepted(
        String job, JobSpec spec, List<Split> splits, long millis, int format, byte[] packed) {
      this(job, spec, splits, millis, format, packed, JobFingerprint.UNKNOWN);
    }

    /** In the format of release 0.2. */
    public JobAccepted(String job, JobSpec spec, List<Split> splits, long millis) {
      this(job, spec, splits, millis, 0, null);
    }

    @InternalApi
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
  record JobStarted(String job, int coordinator, @InternalApi RegisteredChain.Driver driver)
      implements OfRegistry {

    /** Of a job that is no chain. */
    public JobStarted(String job, int coordinator) {
      this(job, coordinator, null);
    }

    /** For release 0.4, which would stop at an event of another type, the chain still waits. */
    @InternalApi
    public static JobStarted of(String chain, RegisteredChain.Driver driver) {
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
   * @param lengths bytes for each reduce task; none in the current format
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
