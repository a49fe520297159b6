package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.Packing;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.table.OutputColumns;
import dev.troupe.mapreduce.task.table.TableParameters;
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
   * Whether the job writes a table whose files say what they do not store, such as the types of
   * folders and of empty columns. The tasks of release 0.5 neither read nor write that.
   */
  public static boolean notesTypes(JobSpec job) {
    return OutputPacking.isForTable(job)
        && (TableWrite.isAskedBy(job)
            || OutputColumns.areFoundLater(job)
            || !TableParameters.folders(job).isEmpty());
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
