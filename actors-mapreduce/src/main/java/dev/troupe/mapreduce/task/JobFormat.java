package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import org.apache.pekko.annotation.InternalApi;

/** Tells apart the workers, and the jobs, of a cluster in which two releases run side by side. */
@InternalApi
public final class JobFormat {

  /** This release's. Messages and events of fd3f04f6 have no such number, and are read with 0. */
  public static final int CURRENT = 3;

  /** The parameter by which a job says that only workers of that format may run it. */
  public static final String NEEDS = "job.needs-format";

  private JobFormat() {}

  /** Whether a worker of fd3f04f6 would run the job wrongly, or not at all. */
  public static boolean needsCurrent(JobSpec job) {
    return job.parameters().containsKey(NEEDS) || job.reducers() == 0;
  }
}
