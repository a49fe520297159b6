package dev.troupe.mapreduce.task.output;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.SiblingPartitions;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.Map;

/**
 * Decides which parts stay out of an output. Where the types come from the values, a part without
 * rows has none: readers then take the other parts' numbers for text, or refuse the table.
 */
public final class EmptyParts {

  private EmptyParts() {}

  /** Whether the task, or the whole job, with these counters has written such parts alone. */
  public static boolean areAll(JobSpec job, Map<String, Long> counters) {
    String rows = job.isMapOnly() ? Counters.MAP_OUTPUT_RECORDS : Counters.REDUCE_OUTPUT_RECORDS;
    return Long.valueOf(0).equals(counters.get(rows))
        && TableParameters.folders(job).isEmpty()
        && OutputKinds.table(job)
            .filter(kind -> kind != OutputKind.PARQUET || Convert.findsTypes(job))
            .isPresent();
  }

  /** Whether an output without rows keeps its first part, to show its columns. */
  public static boolean keepOne(JobSpec job) {
    return OutputKinds.isDelta(job.parameters())
        || (!SiblingPartitions.areBeside(job) && !WriteMode.of(job.parameters()).keepsRows());
  }
}
