package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.Packing;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import org.apache.pekko.annotation.InternalApi;

/** Tells apart the workers, and the jobs, of a cluster in which two releases run side by side. */
@InternalApi
public final class JobFormat {

  /** This release's. Messages and events of fd3f04f6 have no such number, and are read with 0. */
  public static final int CURRENT = 3;

  /**
   * A worker reports it if it can run a pipeline's stages. Those run in the {@link #CURRENT}
   * format, but are stored under this one, so that a coordinator of 60466c04 fails them with {@link
   * #NEEDS_UPGRADE}.
   */
  public static final int PIPELINES = 4;

  /**
   * A worker reports it if it knows deletion vectors, column mapping, the jobs of {@code troupe
   * table} and pipelines with such operators as ranks, which c132f717 does not.
   */
  public static final int TABLES = 5;

  /**
   * Ends the name of a parameter by which a job, or one of its inputs, asks for {@link #TABLES}.
   */
  public static final String NEEDS_TABLES = "job.needs-newer-tables";

  /** Why such a job is refused. */
  public static final String TABLES_NEED_UPGRADE =
      "this work on a table needs a newer version of Troupe on the cluster's nodes: finish the upgrade, and run it again";

  /** The parameter by which a job says that only workers of that format may run it. */
  public static final String NEEDS = "job.needs-format";

  /** Ends the message of a task that cannot run in the format of fd3f04f6. */
  public static final String NEEDS_UPGRADE =
      "this job needs a newer version of Troupe on the masters' node; submit it again after the upgrade";

  private JobFormat() {}

  /** Whether only workers that report {@link #TABLES} may run the planned job. */
  public static boolean needsTables(JobSpec job) {
    return job.parameters().keySet().stream().anyMatch(name -> name.endsWith(NEEDS_TABLES));
  }

  /** Whether the planned job needs the format {@link #PIPELINES}: 60466c04 would run it wrongly. */
  public static boolean needsNewest(JobSpec job) {
    return PipelineStage.is(job) || TableWrite.isAskedBy(job) || LoggedFiles.areIn(job);
  }

  /** Whether a worker of fd3f04f6 would run the job wrongly, or not at all. */
  public static boolean needsCurrent(JobSpec job) {
    try {
      // A client of fd3f04f6 passes on parameters without knowing what they need.
      return job.parameters().containsKey(NEEDS)
          || job.isMapOnly()
          || job.parameters().containsKey(InputParameters.MALFORMED)
          || InputKinds.of(job) != job.input()
          || Packing.isAskedFor(job);
    } catch (IllegalArgumentException wrongParameter) {
      return true; // this release says what is wrong with it
    }
  }
}
