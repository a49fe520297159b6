package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.Placeholders;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether a run's files may lie beside a table's. */
public final class FitRules {

  /** Lets a run bring columns that the table lacks. */
  public static final String ADD_COLUMNS = "output.add-columns";

  private static final Set<Column.Kind> FRACTIONS =
      EnumSet.range(Column.Kind.DECIMAL, Column.Kind.DOUBLE);

  private FitRules() {}

  /**
   * Why they may not.
   *
   * @param outer the columns in the table's own path, which Parquet's files leave out
   */
  static Optional<String> misfit(Layout table, Layout run, Set<String> outer, boolean mayAdd) {
    if (!table.format().equals(run.format())) {
      return Optional.of("it is %s, and the run writes %s".formatted(table.format(), run.format()));
    } else if (!table.folders().equals(run.folders())) {
      return Optional.of(
          "it has %s, and the run writes %s (%s)"
              .formatted(folders(table), folders(run), TableParameters.FOLDERS));
    } else if (table.columns().isEmpty() || run.columns().isEmpty()) {
      return Optional.empty();
    }
    for (String folder : table.folders()) {
      if (table.kindOfFolder(folder).equals(Optional.of(Column.Kind.STRING))
          && run.kindOfFolder(folder).filter(FRACTIONS::contains).isPresent()) {
        return Optional.of(
            "its column %s is String, and the run's fractions would make 1.10 and 1.1 one folder"
                .formatted(folder));
      }
    }
    List<Column> theirs = inFiles(table, outer);
    List<Column> ours = inFiles(run, outer);
    Optional<String> misfit = misfit(theirs, ours, mayAdd);
    if (misfit.isPresent() || !run.format().equals(Layout.CSV)) {
      return misfit;
    }
    // Readers of CSV take the first file's header for all.
    return ColumnNames.of(ours).subList(0, theirs.size()).equals(ColumnNames.of(theirs))
        ? Optional.empty()
        : Optional.of(
            "its columns stand in the order %s, and the run's %s"
                .formatted(ColumnNames.of(theirs), ColumnNames.of(ours)));
  }

  private static String folders(Layout layout) {
    return folders(layout.folders());
  }

  static String folders(List<String> by) {
    return by.isEmpty() ? "no folders by a column" : "folders by " + String.join(",", by);
  }

  private static List<Column> inFiles(Layout layout, Set<String> outer) {
    return layout.columns().orElseThrow().stream()
        .filter(one -> !layout.folders().contains(one.name()) && !outer.contains(one.name()))
        .toList();
  }

  /** Names each column that is missing on one side, or has another type. */
  public static Optional<String> misfit(List<Column> table, List<Column> run, boolean mayAdd) {
    List<String> faults = new ArrayList<>();
    List<String> added = new ArrayList<>();
    for (ColumnChange change : ColumnChange.between(table, run)) {
      if (change.before() == null) {
        added.add(change.path());
      } else if (change.after() == null) {
        faults.add("the run lacks the column " + change.path());
      } else if (change.before().isPlaceholder()) {
        faults.add(Placeholders.advice(change.path().replace("[]", ""), change.after()));
      } else {
        faults.add(
            "its column %s is %s, and the run's is %s"
                .formatted(
                    change.path(),
                    ColumnChange.type(change.before()),
                    ColumnChange.type(change.after())));
      }
    }
    if (!mayAdd && !added.isEmpty()) {
      faults.add(
          "it has no column %s (-D %s=true adds it)"
              .formatted(String.join(", ", added), ADD_COLUMNS));
    }
    return faults.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", faults));
  }
}
