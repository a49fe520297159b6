package dev.troupe.mapreduce.task.logged;

import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.concurrent.CompletionStage;
import java.util.function.LongPredicate;

/** Reads Delta Lake's log, as a service that the module {@code actors-mapreduce-delta} provides. */
public interface LogReader {

  /** One version of a table. */
  record Version(long number, TableShape shape, ColumnMapping mapping, List<DataFile> files) {}

  /**
   * A file of Parquet.
   *
   * @param partition plain values by their columns; null for a missing one
   */
  record DataFile(
      String path, long length, Map<String, Object> partition, Optional<DeletionVector> deleted) {}

  /**
   * Fails with an {@code InvalidJobException} if the version cannot be read.
   *
   * @param version empty for the current one
   */
  CompletionStage<Version> read(
      LogSource source, String folder, OptionalLong version, Parameters parameters);

  /**
   * Of the current version, or of the one that {@code @v} names; empty if the folder is no table.
   */
  CompletionStage<Optional<TableShape>> shape(LogSource source, String folder);

  /** The vectors with their bitmaps, in the same order. */
  CompletionStage<List<DeletionVector>> load(LogSource source, List<DeletionVector> vectors);

  /** Tells by a row's number in its file whether a loaded vector has it. */
  LongPredicate rowsIn(DeletionVector vector);

  /** Empty if the module is missing. */
  static Optional<LogReader> find() {
    return ServiceLoader.load(LogReader.class, LogReader.class.getClassLoader()).findFirst();
  }
}
