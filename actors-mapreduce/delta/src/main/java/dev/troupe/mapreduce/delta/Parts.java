package dev.troupe.mapreduce.delta;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.formats.parquet.FileStatistics;
import dev.troupe.mapreduce.formats.parquet.ParquetFormat;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.filter.InputFilter;
import dev.troupe.mapreduce.task.input.Outlines;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.Partitions;
import dev.troupe.mapreduce.task.logged.TableShape;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.RandomInput.Range;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A run's finished files, as the log will describe them. They have their partition columns too, so
 * their footers tell the whole schema.
 *
 * @param shape empty if the run has no file, and its job has not told its columns
 * @param mapping the table's, by which the files' columns have got their names
 */
record Parts(Optional<TableShape> shape, ColumnMapping mapping, List<Part> all) {

  /**
   * One file.
   *
   * @param path within the table
   * @param partition plain values by their columns
   */
  record Part(String path, long size, Map<String, Object> partition, FileStatistics statistics) {
    /** Also true for a column that the file does not store. */
    boolean lacksValueIn(String column) {
      FileStatistics.OfColumn own = statistics.columns().get(column);
      return own == null ? statistics.rows() > 0 : own.missing() > 0;
    }
  }

  static CompletionStage<Parts> in(
      LogSource source, String staged, TableWrite write, ColumnMapping mapping) {
    // Only a task that knew the mapping has written ids.
    ColumnMapping byId = new ColumnMapping(true, mapping.fields());
    AtomicReference<TableShape> shape = new AtomicReference<>();
    return source
        .listing(List.of(staged))
        .thenCompose(
            found ->
                Batches.flatMap(
                    found.files(),
                    file ->
                        footer(source, file, new FileEnd(new byte[0], file.length()))
                            .thenApply(end -> List.of(part(staged, file, end, byId, shape)))))
        .thenApply(
            all ->
                new Parts(
                    Optional.ofNullable(shape.get())
                        .or(() -> write.columns().map(own -> shapeOf(own, write.foldersBy()))),
                    mapping,
                    all));
  }

  /** The columns as Parquet stores them. */
  static TableShape shapeOf(List<Column> columns, List<String> partitionedBy) {
    return new TableShape(Schema.columns(Schema.of(columns)), partitionedBy);
  }

  private static CompletionStage<FileEnd> footer(LogSource source, Entry file, FileEnd known) {
    BinaryFormat.Needs needs;
    try {
      needs = new ParquetFormat().needs(known, end(file), name -> false, InputFilter.NONE);
    } catch (IOException e) {
      throw noParquet(file, e);
    }
    if (needs.complete()) {
      return completedFuture(known);
    }
    Range range = needs.ranges().get(0);
    return source
        .read(file.range(range.start(), range.end()))
        .thenCompose(
            bytes -> {
              if (bytes.length < range.length()) {
                throw noParquet(file, new IOException("it ends too early"));
              }
              return footer(source, file, new FileEnd(bytes, file.length()));
            });
  }

  private static Split end(Entry file) {
    return Outlines.end(FileList.whole(file.path(), file.length()));
  }

  private static InvalidJobException noParquet(Entry file, IOException cause) {
    return new InvalidJobException(
        "a table of Delta Lake takes Parquet, which %s is not: %s"
            .formatted(file.path(), cause.getMessage()),
        cause);
  }

  private static Part part(
      String staged,
      Entry file,
      FileEnd end,
      ColumnMapping mapping,
      AtomicReference<TableShape> ofAll) {
    String path = file.path().substring(staged.length() + 1);
    Map<String, String> folders = FolderColumns.of(path);
    FileStatistics statistics;
    TableShape shape;
    try {
      statistics = FileStatistics.of(end, mapping);
      shape =
          shapeOf(
              new ParquetFormat().mapped(mapping).outline(end, end(file)).declared(),
              List.copyOf(folders.keySet()));
    } catch (IOException e) {
      throw noParquet(file, e);
    }
    ofAll.compareAndSet(null, shape);
    if (!shape.equals(ofAll.get())
        || !ColumnNames.of(shape.columns()).containsAll(folders.keySet())) {
      throw new InvalidJobException(
          file.path() + " was not written with output.kind=delta and the other parts' columns");
    }
    Map<String, Object> partition = new HashMap<>();
    for (Column column : shape.columns()) {
      if (folders.containsKey(column.name())) {
        partition.put(column.name(), Partitions.value(folders.get(column.name()), column));
      }
    }
    return new Part(path, file.length(), partition, statistics);
  }
}
