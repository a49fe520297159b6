package dev.troupe.mapreduce.task.packing;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import java.util.Map;
import java.util.Optional;

/** Tells the format of the table that a job writes, which also decides how its files are packed. */
public final class OutputKinds {
  /** Has the kind of output. A job's description then says {@code TEXT}. */
  public static final String KIND = "output.kind";

  private static final String DELTA = "delta";

  private OutputKinds() {}

  /** Whether the job's files of Parquet are for a table of Delta Lake. */
  public static boolean isDelta(Map<String, String> parameters) {
    return DELTA.equals(parameters.get(KIND));
  }

  /** The format of the files of the table that the job writes, if it writes one. */
  public static Optional<OutputKind> table(Parameters parameters) {
    return switch (parameters.choice(KIND, "text", "parquet", "csv", "json-lines", DELTA)) {
      case "parquet", DELTA -> Optional.of(OutputKind.PARQUET);
      case "csv" -> Optional.of(OutputKind.CSV);
      case "json-lines" -> Optional.of(OutputKind.JSON_LINES);
      default -> Optional.empty();
    };
  }

  /**
   * Likewise. In a job that is not described as one for a table, the parameter is the user's own.
   */
  public static Optional<OutputKind> table(JobSpec job) {
    return OutputPacking.isForTable(job)
        ? table(new Parameters(job.parameters()))
        : Optional.empty();
  }
}
