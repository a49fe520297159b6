package dev.troupe.mapreduce.commit;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.input.OutlineReader;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedFile;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnLists;
import dev.troupe.mapreduce.task.table.OutputColumns;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Foresees the columns that a run will add to a table. */
public final class RunColumns {

  private RunColumns() {}

  /**
   * Empty if only the tasks will know them. A conversion has those of its input's first file.
   *
   * @param model the table's columns, whose types a conversion takes; empty if they are unknown
   */
  public static CompletionStage<Optional<List<Column>>> of(
      JobFiles files, TableWrite write, Optional<List<Column>> model) {
    if (write.writer().filter(OutputColumns::areFoundLater).isEmpty()) {
      return completedStage(write.columns());
    } else if (model.isEmpty()) {
      return completedStage(Optional.empty());
    }
    return LoggedInput.listed(LogSource.of(files), write.inputs(), write.parameters())
        .thenCompose(input -> converted(files, write.writer().get(), input, model.get()));
  }

  private static CompletionStage<Optional<List<Column>>> converted(
      JobFiles files, JobSpec writer, LoggedInput input, List<Column> model) {
    FileTree.Entry file =
        input.listing().files().stream().filter(one -> one.length() > 0).findFirst().orElse(null);
    if (file == null || file.kind() != FileTree.Kind.PLAIN) {
      return completedStage(Optional.empty());
    }
    LoggedFile logged = input.logged().get(file.path());
    if (logged != null) {
      return completedStage(
          Optional.of(
              ColumnLists.converted(writer, logged.pathForFolders(), logged.columns(), model)));
    }
    return new OutlineReader(writer, files::read)
        .of(file)
        .thenApply(
            own ->
                own.map(
                    found -> ColumnLists.converted(writer, file.path(), found.copied(), model)));
  }
}
