package dev.troupe.mapreduce.migration;

import java.util.Map;

/**
 * Two parameters that no task reads, but that the stored hashes of keys and of chains' steps cover.
 * Exactly the jobs that have them in format 6 must have them. Otherwise a repeated key would count
 * as other work, and a chain would fail when its driver moves to a node of the other release.
 */
public final class HashedParameters {
  /** Of a job that release 0.2 could not run. */
  public static final Map.Entry<String, String> FORMAT = Map.entry("job.needs-format", "3");

  /** Of a pipeline's stage that release 0.5 could not run. */
  public static final Map.Entry<String, String> OPERATORS =
      Map.entry("job.needs-newer-tables", "true");

  private HashedParameters() {}
}
