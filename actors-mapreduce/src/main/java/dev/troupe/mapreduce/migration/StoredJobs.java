package dev.troupe.mapreduce.migration;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.protocol.MapReduceEvent.JobAccepted;
import dev.troupe.mapreduce.registry.AcceptedJobs;
import dev.troupe.mapreduce.task.JobFormat;
import java.util.List;

/** Converts the accepted jobs in the registry's journal and snapshots. */
public final class StoredJobs {

  /** Formats 3 to 5 have a map-only job with this reducer, and one reduce task. */
  private static final String NO_REDUCER = "(map-only)";

  private StoredJobs() {}

  /** Returns the job in today's form. One of format 2 is {@linkplain RestartedJobs restarted}. */
  public static JobAccepted current(JobAccepted job) {
    JobSpec spec = job.spec().reducer().equals(NO_REDUCER) ? mapOnly(job.spec()) : job.spec();
    return new JobAccepted(
        job.job(),
        job.format() < JobFormat.OF_JOBS ? RestartedJobs.restarted(spec) : spec,
        List.of(),
        job.millis(),
        Math.min(job.format(), JobFormat.OF_JOBS), // 0.6 must know a first run in a snapshot too
        job.packed() == null ? AcceptedJobs.pack(job.splits()) : job.packed(),
        job.fingerprint());
  }

  private static JobSpec mapOnly(JobSpec job) {
    return new JobSpec(
        job.name(),
        job.mapper(),
        "",
        job.combiner(),
        job.partitioner(),
        job.input(),
        job.output(),
        job.inputs(),
        job.outputFolder(),
        0,
        job.splitBytes(),
        job.parameters(),
        job.jar(),
        job.attempts(),
        job.silence(),
        job.limit(),
        job.heapMegabytes(),
        job.skipBadRecords());
  }
}
