package dev.troupe.mapreduce.task.output;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.Map;
import org.apache.pekko.annotation.InternalApi;

/**
 * Decides which parts stay out of an output. Readers find the types of CSV and JSON in the values,
 * so a part without rows would make text of the others' numbers, or be refused. Only a table
 * without any row keeps its first part, which has the header.
 */
@InternalApi
public final class EmptyParts {

  private EmptyParts() {}

  /** Whether the task, or the whole job, with these counters has written such parts alone. */
  public static boolean areAll(JobSpec job, Map<String, Long> counters) {
    String rows = job.isMapOnly() ? Counters.MAP_OUTPUT_RECORDS : Counters.REDUCE_OUTPUT_RECORDS;
    return Long.valueOf(0).equals(counters.get(rows))
        && TableParameters.folders(job).isEmpty()
        && TableParameters.output(job).filter(kind -> kind != OutputKind.PARQUET).isPresent();
  }
}
