package dev.troupe.mapreduce.task.input;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.input.csv.CsvOptions;
import java.util.Locale;
import java.util.Optional;

/**
 * Tells a job's {@link InputKind}. For the kinds that {@code -D} can choose, its description says
 * {@code TEXT} and has the kind in a parameter. The stored hashes of keys and steps cover that
 * form.
 */
public final class InputKinds {

  /** The parameter that has the kind; {@code -D} may set it, too. */
  public static final String KIND = "input.kind";

  /** The parameter that names the class for {@link InputKind#READER}. */
  public static final String READER = "input.reader";

  private InputKinds() {}

  /** Whether the kind stands in a job's parameters. */
  public static boolean isInParameters(InputKind kind) {
    return kind == InputKind.CSV
        || kind == InputKind.JSON_LINES
        || kind == InputKind.READER
        || kind == InputKind.TABLE;
  }

  /** The kind as a value of {@link #KIND}. */
  public static String name(InputKind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The job's true kind. */
  public static InputKind of(JobSpec job) {
    return job.input() == InputKind.TEXT
        ? named(new Parameters(job.parameters())).orElse(InputKind.TEXT)
        : job.input();
  }

  /** The kind that the parameters name, if any. */
  public static Optional<InputKind> named(Parameters parameters) {
    if (!parameters.asMap().containsKey(KIND)) {
      return Optional.empty();
    }
    String name = parameters.choice(KIND, "text", "csv", "json-lines", "reader", "table");
    return Optional.of(InputKind.valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_')));
  }

  /** Whether the job reads its files as streams of lines, or by a reader of its own. */
  public static boolean readsStreams(JobSpec job) {
    return job.input() == InputKind.TEXT || isInParameters(job.input());
  }

  /**
   * Whether the job can read a file only from its beginning. The split that begins at 0 then has
   * all of it, and any other is empty.
   *
   * @param head the file's first bytes; none if they are not known yet
   */
  public static boolean readsFromStart(JobSpec job, byte[] head) {
    InputKind kind = of(job);
    if (kind == InputKind.CSV || TableInput.isCsv(job, head)) {
      // The head of a file of records has no header for the later splits.
      return CsvOptions.of(new Parameters(job.parameters())).multiline()
          || RecordLines.isHead(head);
    }
    return kind == InputKind.READER || TableInput.isJsonArray(job, head);
  }
}
