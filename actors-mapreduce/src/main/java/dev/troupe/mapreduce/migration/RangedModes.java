package dev.troupe.mapreduce.migration;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.RunRange;
import dev.troupe.mapreduce.commit.WriteMode;

/**
 * Marks the mode of a run that states its range. A node of 0.6 would ignore the range, and a
 * command does not know which release will commit. Such a node takes the marked mode for {@code
 * fail}, and so leaves the table as it is.
 */
public final class RangedModes {

  private RangedModes() {}

  public static JobSpec marked(JobSpec run) {
    if (!RunRange.isIn(run.parameters())) {
      return run;
    }
    return run.withParameter(
        WriteMode.PARAMETER, WriteMode.of(run.parameters()).word() + WriteMode.RANGED);
  }
}
