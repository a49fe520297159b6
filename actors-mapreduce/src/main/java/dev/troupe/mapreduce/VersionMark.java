package dev.troupe.mapreduce;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.JobFormat;
import dev.troupe.mapreduce.task.input.TableInput;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/**
 * An input that does not exist, with which a client submits a job that needs this release. A
 * registry of fd3f04f6 would ignore the job's new parameters and give its tasks to any worker; it
 * misses this input, and refuses the job with its name.
 */
@InternalApi
public final class VersionMark {

  public static final String PATH =
      "/this job needs a newer version of Troupe on the masters' node";

  /** Stands before the output of a job on tables, so that 08f2418d refuses it too. */
  private static final String TABLES =
      "(tables need a newer version of Troupe on the masters' node) ";

  private VersionMark() {}

  static JobSpec addIfNeeded(JobSpec spec) {
    if (TableInput.readsOrWritesTable(spec)) {
      return spec.withOutputFolder(TABLES + spec.outputFolder());
    }
    return JobFormat.needsCurrent(spec)
        ? spec.withInputs(Stream.concat(Stream.of(PATH), spec.inputs().stream()).toList())
        : spec;
  }

  public static JobSpec remove(JobSpec spec) {
    if (spec.outputFolder().startsWith(TABLES)) {
      return spec.withOutputFolder(spec.outputFolder().substring(TABLES.length()));
    }
    return spec.withInputs(spec.inputs().stream().filter(path -> !path.equals(PATH)).toList());
  }
}
