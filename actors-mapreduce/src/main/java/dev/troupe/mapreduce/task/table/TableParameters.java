package dev.troupe.mapreduce.task.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.packing.CsvForm;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import java.lang.reflect.Type;
import java.net.URLDecoder;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The parameters of a job that reads or writes tables. */
public final class TableParameters {

  /** The columns whose values name the output's folders, with commas between them. */
  public static final String FOLDERS = "output.folders-by";

  /**
   * With a mapper's name: its record's components. Workers fetch them without loading its class.
   */
  public static final String COLUMNS = "job.input.columns.";

  /** The decimal mark of CSV that a job writes. */
  static final String DECIMAL = CsvForm.DECIMAL;

  private TableParameters() {}

  public static List<String> folders(JobSpec job) {
    return OutputPacking.isForTable(job)
        ? names(job.parameters().getOrDefault(FOLDERS, ""))
        : List.of();
  }

  /** Whether rows with these columns can be written to such folders. */
  public static boolean fillFolders(List<Column> columns, List<String> folders) {
    return columns.size() > folders.size()
        && ColumnNames.of(columns.stream().filter(one -> one.children().isEmpty()).toList())
            .containsAll(folders);
  }

  /** Whether Parquet gets times in nanoseconds, which Spark does not read, or in microseconds. */
  public static boolean writesNanos(Parameters parameters) {
    return parameters
        .choice(ParquetValues.TIMESTAMPS, "micros", "truncated", "nanos")
        .equals("nanos");
  }

  /** Whether Parquet gets times of day as strings, or in its own type, which Spark refuses. */
  public static boolean writesTimesAsText(Parameters parameters) {
    return parameters.choice("output.times", "text", "native").equals("text");
  }

  /** The components of the mapper's record; empty if it takes whole rows. */
  public static Optional<List<String>> components(JobSpec job) {
    return Optional.ofNullable(job.parameters().get(COLUMNS + job.mapper()))
        .map(list -> names(list).stream().map(name -> URLDecoder.decode(name, UTF_8)).toList());
  }

  /** The value of {@link #COLUMNS}. A name that Java allows needs no escape. */
  public static String componentList(List<String> names) {
    return names.stream()
        .map(name -> name.replace("%", "%25").replace(",", "%2C").replace("+", "%2B"))
        .collect(Collectors.joining(","));
  }

  /** Whether the job needs only the columns of a file that declares them, and no row. */
  public static boolean wantsOnlyColumns(JobSpec job) {
    return job.mapper().equals(Convert.FindColumns.class.getName());
  }

  /** Tells the columns that the job's mapper reads. */
  public static Predicate<String> wanted(JobSpec job) {
    Optional<List<String>> names =
        components(job).map(all -> all.stream().map(ColumnNames::folded).toList());
    return names.isEmpty()
        ? name -> !wantsOnlyColumns(job)
        : name -> names.get().contains(ColumnNames.folded(name));
  }

  /** Whether a mapper can take a table's rows as this type. */
  public static boolean givesRowsAs(Type type) {
    return RecordColumns.isRow(type) || type == AnyRow.class || type == String.class;
  }

  /** Throws an {@link IllegalArgumentException} for a wrong format of numbers or times. */
  public static void checkInput(Parameters parameters) {
    var unused = new Scalars(parameters, Rows.Syntax.CSV);
  }

  /** Throws an {@link IllegalArgumentException} for a wrong choice of how values are written. */
  public static void checkOutput(Parameters parameters) {
    var unused = CsvForm.of(parameters);
    for (String name : List.of(CsvForm.SEPARATOR, DECIMAL)) {
      if (parameters.asMap().containsKey(name)
          && !parameters.get(OutputKinds.KIND, "").equals("csv")) {
        throw new IllegalArgumentException(name + " is only for an output of CSV");
      }
    }
    boolean nanos = writesNanos(parameters);
    boolean textTimes = writesTimesAsText(parameters);
    if (OutputKinds.isDelta(parameters.asMap()) && (nanos || !textTimes)) {
      throw new IllegalArgumentException(
          "Delta Lake has no type for "
              + (nanos ? "output.timestamps=nanos" : "output.times=native"));
    }
  }

  /** The names in a list with commas. */
  public static List<String> names(String list) {
    return list.isBlank() ? List.of() : Stream.of(list.split(",", -1)).map(String::strip).toList();
  }
}
