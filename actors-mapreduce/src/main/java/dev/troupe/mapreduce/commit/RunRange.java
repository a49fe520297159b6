package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.where.Comparison;
import dev.troupe.mapreduce.where.Conditions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The folders that a run has stated to be its own. It has no row outside them, and if it replaces
 * folders, it replaces all of these. A refusal is an {@link InvalidJobException}.
 */
public final class RunRange {

  /** Has a condition. Further ones are in parameters such as {@code output.where.2}. */
  public static final String PARAMETER = "output.where";

  private final TableWrite write;
  private final List<Comparison> comparisons;
  private final List<Column> columns;
  private final Conditions conditions;

  private RunRange(TableWrite write, List<String> folders, List<Column> typed) {
    this.write = write;
    comparisons = parse(write, folders);
    columns =
        comparisons.stream()
            .map(Comparison::column)
            .distinct()
            .map(
                name ->
                    typed.stream()
                        .filter(one -> one.name().equals(name))
                        .findFirst()
                        .orElse(Column.of(name, Column.Kind.UNKNOWN)))
            .toList();
    conditions = new Conditions(comparisons, columns, write.parameters());
  }

  /**
   * Empty if the run states none.
   *
   * @param folders the columns that name the table's folders
   * @param typed has those of them whose types are known
   */
  public static Optional<RunRange> of(TableWrite write, List<String> folders, List<Column> typed) {
    return isIn(write.parameters())
        ? Optional.of(new RunRange(write, folders, typed))
        : Optional.empty();
  }

  public static boolean isIn(Map<String, String> parameters) {
    return !texts(parameters).isEmpty();
  }

  /** The conditions as the user has written them. */
  public static List<String> texts(Map<String, String> parameters) {
    return new TreeMap<>(parameters)
        .entrySet().stream()
            .filter(one -> (one.getKey() + ".").startsWith(PARAMETER + "."))
            .map(Map.Entry::getValue)
            .toList();
  }

  private static List<Comparison> parse(TableWrite write, List<String> folders) {
    return texts(write.parameters()).stream()
        .map(
            text ->
                Comparison.parse(
                    text,
                    folders,
                    "a run's range is made of whole folders (output.folders-by), and %s has none by"
                        .formatted(write.table())))
        .toList();
  }

  /** Refuses a range that cannot work whatever the table has. */
  static void checkPossible(TableWrite write) {
    if (isIn(write.parameters()) && !write.mode().keepsRows()) {
      throw new InvalidJobException(
          "--where (%s) filters no rows, but states the folders that a run writes; it needs --mode replace-folders or append"
              .formatted(PARAMETER));
    } else if (write.writer().isPresent() && !write.foldersBy().isEmpty()) {
      var unused = parse(write, write.foldersBy());
    }
  }

  /** Checks a new table that a local run has written into these folders. */
  public static void checkLocal(TableWrite write, Collection<String> written) {
    checkPossible(write);
    of(write, write.foldersBy(), write.columns().orElse(List.of()))
        .ifPresent(range -> range.checkFolders(written));
  }

  /**
   * Whether a folder is in the range.
   *
   * @param values plain ones or texts, by their columns
   */
  public boolean covers(Map<String, ?> values) {
    return conditions.test(columns.stream().map(one -> values.get(one.name())).toList());
  }

  /** Refuses a folder of the run that is not. */
  public void check(String folder, Map<String, ?> values) {
    if (!covers(values)) {
      throw new InvalidJobException(
          "the run has rows for %s, outside its range %s, so %s is unchanged; load them by themselves with --mode append, or widen the range"
              .formatted(folder, String.join(", ", texts(write.parameters())), write.table()));
    }
  }

  /** Likewise for folders as {@link TableFiles#folderOf} names them. */
  void checkFolders(Collection<String> written) {
    written.forEach(folder -> check(folder.replaceFirst("^/", ""), valuesOf(folder)));
  }

  /** Those of a plain table's folders that are in the range. */
  List<String> among(Set<String> there) {
    for (Column column : columns) {
      if (column.isUntyped()) {
        Set<String> texts =
            there.stream()
                .map(folder -> valuesOf(folder).get(column.name()))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        Conditions.checkSpellings(
            write.table(), column.name(), texts, Conditions.spelledOut(comparisons, column.name()));
      }
    }
    return there.stream().filter(folder -> covers(valuesOf(folder))).toList();
  }

  private Map<String, String> valuesOf(String folder) {
    Map<String, String> values = FolderColumns.of(folder + "/");
    for (Column column : columns) {
      if (!values.containsKey(column.name())) {
        throw new InvalidJobException(
            "%s%s has files outside the folders by %s, whose rows may be in the run's range, so nothing was changed"
                .formatted(write.table(), folder, column.name()));
      }
    }
    return values;
  }
}
