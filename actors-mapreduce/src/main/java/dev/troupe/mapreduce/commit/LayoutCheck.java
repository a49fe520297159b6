package dev.troupe.mapreduce.commit;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.input.OutlineReader;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.Outline;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;

/**
 * Holds a run against the table's newest file: by its writer's description before any task runs,
 * and by what it has written before the commit, when the table may be another.
 */
record LayoutCheck(JobFiles files, TableWrite write, TableFiles table) {

  CompletionStage<Done> ofWriter() {
    if (write.writer().isEmpty()) {
      return completedStage(Done.getInstance());
    }
    JobSpec writer = write.writer().get();
    return check(
        theirs ->
            RunColumns.of(files, write, theirs.columns())
                .thenApply(
                    columns -> new Layout(Layout.formatOf(writer), write.foldersBy(), columns)));
  }

  CompletionStage<Done> ofParts(TableFiles parts) {
    return parts.newest().isEmpty()
        ? completedStage(Done.getInstance())
        : check(theirs -> layout(parts));
  }

  private CompletionStage<Done> check(Function<Layout, CompletionStage<Layout>> run) {
    if (!write.mode().keepsRows() || table.newest().isEmpty()) {
      return completedStage(Done.getInstance());
    }
    return layout(table)
        .thenCompose(theirs -> run.apply(theirs).thenApply(ours -> check(theirs, ours)));
  }

  private Done check(Layout theirs, Layout ours) {
    boolean mayAdd =
        new Parameters(write.parameters())
            .choice(FitRules.ADD_COLUMNS, "false", "true")
            .equals("true");
    Optional<String> misfit =
        FitRules.misfit(theirs, ours, FolderColumns.of(write.table() + "/").keySet(), mayAdd);
    if (misfit.isPresent()) {
      throw new InvalidJobException(
          "the output does not fit the table " + write.table() + ": " + misfit.get());
    }
    return Done.getInstance();
  }

  private CompletionStage<Layout> layout(TableFiles of) {
    FileTree.Entry file = of.newest().orElseThrow();
    List<String> folders = List.copyOf(FolderColumns.of(of.folderOf(file) + "/").keySet());
    if (file.kind() != FileTree.Kind.PLAIN) {
      return completedStage(new Layout(Layout.TEXT, folders, Optional.empty()));
    }
    long head = Math.min(file.length(), PackedFormat.HEAD);
    return files
        .read(new Split(file.path(), 0, head, file.length(), file.fileId()))
        .thenApply(bytes -> Layout.formatOf(file.path(), bytes))
        .thenCompose(
            format ->
                (format.equals(Layout.TEXT) || format.equals(Layout.JSON)
                        ? completedStage(Optional.<List<Column>>empty())
                        : columns(reader(), file))
                    .thenApply(columns -> new Layout(format, folders, columns)));
  }

  /** The run's own parameters describe its input, not the table. */
  private JobSpec reader() {
    return JobBuilder.describe(
        new Convert.Copy(), List.of(write.table()), write.folder(), Map.of(), Optional.empty());
  }

  private CompletionStage<Optional<List<Column>>> columns(JobSpec reader, FileTree.Entry file) {
    return file.kind() == FileTree.Kind.PLAIN
        ? new OutlineReader(reader, files::read)
            .of(file)
            .thenApply(found -> found.map(Outline::columns))
        : completedStage(Optional.empty());
  }
}
