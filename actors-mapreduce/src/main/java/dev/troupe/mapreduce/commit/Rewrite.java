package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.filter.InputFilter;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Turns an append into the replacement of some files, which go in the same step.
 *
 * @param read the table as the run has read it
 * @param removed the identities of the files that go
 * @param filter tells the folders in which the run has looked for rows
 * @param metrics for the table's history, with the names that Spark gives them
 */
public record Rewrite(
    Operation operation,
    TableState read,
    Set<String> removed,
    InputFilter filter,
    Map<String, Long> metrics) {

  /** With the names that Delta Lake's history has for them. */
  public enum Operation {
    DELETE,
    MERGE,
    OPTIMIZE
  }

  /** For a run that has not found its files yet. */
  public static Rewrite begun(Operation operation, TableState read) {
    return new Rewrite(operation, read, Set.of(), InputFilter.NONE, Map.of());
  }

  public boolean changesRows() {
    return operation != Operation.OPTIMIZE;
  }

  /** Whether there is nothing to commit. */
  public boolean isEmpty() {
    return removed.isEmpty() && operation != Operation.MERGE;
  }

  /**
   * Throws an {@link InvalidJobException} if another writer has changed what the run depends on: a
   * file that it replaces, or for a run that changes rows, the rows that it should have looked at.
   *
   * @param now the table's files by their identities
   * @param excluded whether the filter rules out all rows of a file
   */
  public <T> void checkAgainst(String definition, Map<String, T> now, Predicate<T> excluded) {
    if (!definition.equals(read.definition())) {
      throw conflict(read, "changed the columns of");
    } else if (!now.keySet().containsAll(removed)) {
      throw conflict(read, "replaced files of");
    }
    Map<String, T> added = new HashMap<>(now);
    read.files().forEach(file -> added.remove(file.identity()));
    if (changesRows() && !added.values().stream().allMatch(excluded)) {
      throw conflict(read, "added files to");
    }
  }

  /** Takes what the other writer has done, up to the table's name. */
  public static InvalidJobException conflict(TableState table, String deed) {
    return new InvalidJobException(
        "another writer has %s %s since this command began, so it has changed nothing; run it again"
            .formatted(deed, table.path()));
  }
}
