package dev.troupe.mapreduce.commit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Convert;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.commons.io.function.Uncheck;

/**
 * Leaves a part without rows in a plain table that would lose its last file, since such a table has
 * its types and folders only in its files. The next run that brings a part takes it away.
 */
record EmptyTable(JobFiles files, TableFiles table, TableFiles parts) {

  private static final String NAME = "/part-r-empty";

  static boolean isItsPart(String path) {
    return path.startsWith(NAME + ".", path.lastIndexOf('/'));
  }

  /**
   * Puts that part beside the run's, if the table needs it.
   *
   * @param stays whether any file of the table does
   * @return the table's files that are to go, each with a slash before it
   */
  CompletionStage<List<String>> stage(Optional<TableModel> model, boolean stays) {
    if (!parts.all().isEmpty()) {
      return completedStage(table.pathsIn("").stream().filter(EmptyTable::isItsPart).toList());
    } else if (stays || model.isEmpty()) {
      return completedStage(List.of());
    }
    FileTree.Entry old = model.get().file();
    Layout layout = model.get().layout();
    List<Column> declared = layout.columns().orElse(List.of());
    List<Column> stored =
        declared.stream().filter(one -> !layout.folders().contains(one.name())).toList();
    String path = parts.root() + table.folderOf(old) + NAME;
    return (switch (stored.isEmpty() && !layout.format().equals(Layout.JSON)
            ? ""
            : layout.format()) {
          case BinaryFormat.PARQUET ->
              files.write(path + ".parquet", parquet(old, stored, declared));
          case Layout.CSV -> files.write(path + ".csv", header(stored));
          case Layout.JSON -> files.write(path + ".jsonl", new byte[] {'\n'});
          default -> completedStage(null); // no run takes its columns from text
        })
        .thenApply(written -> List.of());
  }

  private static byte[] header(List<Column> stored) {
    return stored.stream()
        .map(one -> '"' + one.name().replace("\"", "\"\"") + '"')
        .collect(Collectors.joining(",", "", "\n"))
        .getBytes(UTF_8);
  }

  private static byte[] parquet(FileTree.Entry old, List<Column> stored, List<Column> declared) {
    JobSpec job =
        JobBuilder.describe(
            new Convert.Copy(), List.of(old.path()), "/none", Map.of(), Optional.empty());
    List<Column> typed = stored.stream().filter(one -> one.kind() != Column.Kind.UNKNOWN).toList();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Uncheck.run(
        () -> BinaryFormat.named(BinaryFormat.PARQUET).writer(job, typed, declared, bytes).close());
    return bytes.toByteArray();
  }
}
