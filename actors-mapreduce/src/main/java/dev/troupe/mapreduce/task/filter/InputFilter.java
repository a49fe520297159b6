package dev.troupe.mapreduce.task.filter;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.filter.RowFilter.Range;
import dev.troupe.mapreduce.task.filter.RowFilter.Term;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Conversion;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.NumberParser;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.table.Rows;
import dev.troupe.mapreduce.task.table.Scalars;
import java.time.temporal.Temporal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Applies a job's {@link RowFilter} to what is stored: the names of folders, and the bounds of
 * columns. It skips nothing in doubt, so a task still reports a value that does not fit.
 */
public final class InputFilter {

  public static final InputFilter NONE = new InputFilter(List.of(), Map.of());

  private final List<Term> terms;
  private final Map<String, String> parameters;
  private final Map<String, List<String>> failedByFolder = new ConcurrentHashMap<>();

  private InputFilter(List<Term> terms, Map<String, String> parameters) {
    this.terms = terms;
    this.parameters = parameters;
  }

  /** For a job with one mapper. */
  public static InputFilter of(JobSpec job) {
    List<Term> terms = RowFilter.of(job).terms();
    return terms.isEmpty() || InputKinds.of(job) != InputKind.TABLE
        ? NONE
        : new InputFilter(terms, job.parameters());
  }

  public List<Term> terms() {
    return terms;
  }

  /** Whether no row of the file matches, unless it has a column of its own in a folder's place. */
  public boolean excludesFolder(String path) {
    return skipsFile(path, List.of());
  }

  /** Whether its folders tell that no row matches in a file that has these columns. */
  public boolean skipsFile(String path, List<String> columns) {
    // A log knows better than a folder's name, and the planner has asked it.
    if (terms.isEmpty() || parameters.containsKey(LoggedFiles.PARAMETER)) {
      return false;
    }
    String folder = path.substring(0, path.lastIndexOf('/') + 1);
    try {
      return failedByFolder.computeIfAbsent(folder, this::failedColumns).stream()
          .anyMatch(column -> storedIndex(path, columns, column) < 0);
    } catch (BadValue ambiguous) {
      return false;
    }
  }

  /**
   * The index of the file's column from which its rows get the values of a term's column; -1 if a
   * folder or the log may give them. Throws a {@link BadValue} if several match.
   */
  public int storedIndex(String path, List<String> stored, String column) {
    if (ColumnNames.haveOneInCommon(LoggedFiles.partitionColumns(parameters), List.of(column))) {
      return -1;
    }
    return ColumnNames.findInFile(stored, FolderColumns.of(path).keySet(), column);
  }

  /** Whether no row matches in a file whose rows all have these plain values, or nulls. */
  public boolean excludesPartition(List<Column> columns, Map<String, Object> values) {
    for (Term term : terms) {
      try {
        int index = ColumnNames.find(ColumnNames.of(columns), term.column());
        if (index >= 0 && values.containsKey(columns.get(index).name())) {
          Object value = values.get(columns.get(index).name());
          if (value == null
              || !term.holds(converted(value, term, parameters, Rows.Syntax.BINARY))) {
            return true;
          }
        }
      } catch (BadValue doubt) {
        // The file's task reports it.
      }
    }
    return false;
  }

  private List<String> failedColumns(String folder) {
    Map<String, String> values = FolderColumns.of(folder);
    return terms.stream().filter(term -> fails(term, values)).map(Term::column).toList();
  }

  private boolean fails(Term term, Map<String, String> folders) {
    List<String> names = List.copyOf(folders.keySet());
    try {
      int index = ColumnNames.find(names, term.column());
      if (index < 0) {
        return false;
      }
      String text = folders.get(names.get(index));
      Map<String, String> forFolders = new HashMap<>(parameters);
      forFolders.remove(NumberParser.MARK);
      return text == null || !term.holds(converted(text, term, forFolders, Rows.Syntax.FOLDER));
    } catch (BadValue doubt) {
      return false;
    }
  }

  /** Whether a stored value between these two may match. Null is an open end. */
  public static boolean mayHold(Term term, Object min, Object greatest) {
    return term.mayHold(bound(min, term), bound(greatest, term));
  }

  /**
   * A bound stays one where the conversion keeps the order. A time zone does not, as its clocks are
   * put back, so the conversion here knows none.
   */
  private static Object bound(Object stored, Term term) {
    Class<?> wanted = typeOf(term);
    if (wanted.isInstance(stored)) {
      return stored;
    }
    boolean keepsOrder =
        (stored instanceof Number && Number.class.isAssignableFrom(wanted))
            || (stored instanceof Temporal && Temporal.class.isAssignableFrom(wanted));
    try {
      return keepsOrder ? converted(stored, term, Map.of(), Rows.Syntax.BINARY) : null;
    } catch (BadValue doubt) {
      return null;
    }
  }

  private static Object converted(
      Object value, Term term, Map<String, String> parameters, Rows.Syntax syntax) {
    return new Conversion(new Scalars(new Parameters(parameters), syntax), Conversion.Aim.RECORDS)
        .field(value, RecordColumns.of(term.column(), typeOf(term)));
  }

  /** The class of the component. A term that names no value compares none, so any class will do. */
  public static Class<?> typeOf(Term term) {
    for (Range range : term.ranges()) {
      Object end = range.least() == null ? range.greatest() : range.least();
      if (end != null) {
        return end.getClass();
      }
    }
    return String.class;
  }
}
