package dev.troupe.mapreduce.commit;

import static dev.troupe.mapreduce.storage.JobFilesException.orIfLasting;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.input.OutlineReader;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.Outline;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The file that stands for the columns of a plain table. That is its widest part, whatever order a
 * copy has given the files, unless another writer has since added one that is at least as wide.
 */
record TableModel(FileTree.Entry file, Layout layout) {
  /** A snapshot and a backup keep the times of files, but not the order of their ids. */
  private static final Comparator<FileTree.Entry> BY_AGE =
      Comparator.comparingLong(FileTree.Entry::modifiedMillis).thenComparing(FileTree.Entry::path);

  /** Empty if no file has bytes. */
  static CompletionStage<Optional<TableModel>> of(JobFiles files, TableFiles table) {
    List<FileTree.Entry> all = table.all().stream().filter(file -> file.length() > 0).toList();
    if (all.isEmpty()) {
      return completedStage(Optional.empty());
    }
    FileTree.Entry newest = Collections.max(all, BY_AGE);
    FileTree.Entry widest =
        Collections.max(all, Comparator.comparingInt(TableModel::width).thenComparing(BY_AGE));
    return read(files, table, width(newest) > 0 ? widest : newest)
        .thenCompose(
            model ->
                width(model.file) == 0 && model.layout.width() < width(widest)
                    ? read(files, table, widest)
                    : completedStage(model))
        .thenApply(Optional::of);
  }

  /** Also empty if the table cannot be read, which must not keep a run from replacing it. */
  static CompletionStage<Optional<TableModel>> ifReadable(JobFiles files, TableFiles table) {
    return orIfLasting(
        of(files, table)
            .thenApply(
                model ->
                    model.filter(
                        it ->
                            it.layout.columns().isPresent()
                                || !it.file.path().endsWith(".parquet"))),
        Optional.empty());
  }

  private static int width(FileTree.Entry file) {
    return PartNames.width(file.path());
  }

  private static CompletionStage<TableModel> read(
      JobFiles files, TableFiles table, FileTree.Entry file) {
    List<String> folders = List.copyOf(FolderColumns.of(table.folderOf(file) + "/").keySet());
    if (file.kind() != FileTree.Kind.PLAIN) {
      return completedStage(
          new TableModel(file, new Layout(Layout.TEXT, folders, Optional.empty())));
    }
    long head = Math.min(file.length(), PackedFormat.HEAD);
    return files
        .read(file.range(0, head))
        .thenApply(bytes -> Layout.formatOf(file.path(), bytes))
        .thenCompose(
            format ->
                columns(files, file, format)
                    .thenApply(
                        columns -> new TableModel(file, new Layout(format, folders, columns))));
  }

  private static CompletionStage<Optional<List<Column>>> columns(
      JobFiles files, FileTree.Entry file, String format) {
    if (format.equals(Layout.TEXT) || format.equals(Layout.JSON)) {
      return completedStage(Optional.empty());
    }
    // The run's own parameters describe its input, not the table.
    JobSpec reader =
        JobBuilder.describe(
            new Convert.Copy(), List.of(file.path()), "/none", Map.of(), Optional.empty());
    return new OutlineReader(reader, files::read)
        .of(file)
        .thenApply(found -> found.map(Outline::declared));
  }
}
