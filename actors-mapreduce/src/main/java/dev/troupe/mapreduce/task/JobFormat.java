package dev.troupe.mapreduce.task;

import org.apache.pekko.annotation.InternalApi;

/** Tells apart the workers, and the jobs, of a cluster in which two releases run side by side. */
@InternalApi
public final class JobFormat {

  /**
   * This release's. Messages and events of release 0.2 have no such number, and are read with 0.
   */
  public static final int CURRENT = 3;

  /**
   * The workers of release 0.5 report it. That release has stored some jobs under it, which run in
   * the {@link #CURRENT} format.
   */
  public static final int PIPELINES = 4;

  /**
   * A worker reports it if it knows deletion vectors, column mapping, the jobs of {@code troupe
   * table} and pipelines with such operators as ranks, which release 0.5 does not.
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

  /** Ends the message of a task that cannot run in the format of release 0.2. */
  public static final String NEEDS_UPGRADE =
      "this job was accepted by a version of Troupe that cannot run it; submit it again";

  private JobFormat() {}
}
