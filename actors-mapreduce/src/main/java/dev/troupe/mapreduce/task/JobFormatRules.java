package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.Packing;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import org.apache.pekko.annotation.InternalApi;

/** Decides which {@link JobFormat} a job needs. */
@InternalApi
public final class JobFormatRules {
  private JobFormatRules() {}

  /** Whether only workers that report {@link JobFormat#TABLES} may run the planned job. */
  public static boolean needsTables(JobSpec job) {
    return job.parameters().keySet().stream()
        .anyMatch(name -> name.endsWith(JobFormat.NEEDS_TABLES));
  }

  /**
   * Whether the planned job needs the format {@link JobFormat#PIPELINES}: release 0.4 would run it
   * wrongly.
   */
  public static boolean needsNewest(JobSpec job) {
    return PipelineStage.is(job) || TableWrite.isAskedBy(job) || LoggedFiles.areIn(job);
  }

  /** Whether a worker of release 0.2 would run the job wrongly, or not at all. */
  public static boolean needsCurrent(JobSpec job) {
    try {
      // A client of release 0.2 passes on parameters without knowing what they need.
      return job.parameters().containsKey(JobFormat.NEEDS)
          || job.isMapOnly()
          || job.parameters().containsKey(InputParameters.MALFORMED)
          || InputKinds.of(job) != job.input()
          || Packing.isAskedFor(job);
    } catch (IllegalArgumentException wrongParameter) {
      return true; // this release says what is wrong with it
    }
  }
}
