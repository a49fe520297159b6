package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.FolderColumns;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Holds a run against the table's {@link TableModel}: by its writer's description before any task
 * runs, and by what it has written before the commit, when the table may be another.
 */
record LayoutCheck(TableWrite write, Layout table) {
  CompletionStage<Void> ofWriter(JobFiles files, JobSpec writer) {
    return RunColumns.of(files, write, table.columns())
        .thenAccept(
            columns -> check(new Layout(Layout.formatOf(writer), write.foldersBy(), columns)));
  }

  void check(Layout run) {

    Optional<String> misfit =
        FitRules.misfit(
            table, run, FolderColumns.of(write.table() + "/").keySet(), write.mayAddColumns());
    if (misfit.isPresent()) {
      throw new InvalidJobException(
          "the output does not fit the table " + write.table() + ": " + misfit.get());
    }
  }

  /** The folders' columns whose values are strings, so that each spelling is a value of its own. */
  Set<String> strings(Layout run) {
    boolean rewrites = write.copies() && TableWrite.isAmong(write.table(), write.inputs());
    return run.folders().stream()
        .filter(name -> run.kindOfFolder(name).map(kind -> kind == Column.Kind.STRING).orElse(true))
        .filter(
            name ->
                rewrites
                    || table.kindOfFolder(name).equals(Optional.of(Column.Kind.STRING))
                    || (write.converts() && Convert.namesString(write.parameters(), name)))
        .collect(Collectors.toSet());
  }
}
