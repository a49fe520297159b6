package dev.troupe.mapreduce.upkeep;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.TableState;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.SourceFile;
import dev.troupe.mapreduce.task.rows.TableHead;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.task.table.RandomInput;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Opens and describes tables without a job. Its methods block, and refuse with an {@link
 * InvalidJobException}.
 */
public record Tables(JobFiles files) {
  private static final Pattern VERSIONED = Pattern.compile("(.+)@v(\\d{1,18})");

  /** So many rows tell the types of CSV and JSON. */
  private static final int SAMPLE = 1_000;

  /**
   * What {@code table describe} shows.
   *
   * @param columns one is optional unless it is known to have a value in each row
   * @param rows empty for a format whose files do not count them
   */
  public record Description(TableState table, List<Column> columns, OptionalLong rows) {
    public long bytes() {
      return table.files().stream().mapToLong(TableState.File::bytes).sum();
    }

    /** How many partitions have files. */
    public long folders() {
      return table.shape().partitionedBy().isEmpty()
          ? 0
          : table.files().stream().map(table::valuesOf).distinct().count();
    }
  }

  /** The result of a stage, or what it has failed with. */
  public static <T> T await(CompletionStage<T> stage) {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** The folder, as paths in a listing begin. Refuses a version, which cannot be changed. */
  public String folder(String path) {
    String table = trimmed(path);
    if (!table.startsWith("/")
        || (table + "/").matches("(?s).*/\\.{0,2}/.*")
        || (table + "/").startsWith(JobPaths.ROOT + "/")) {
      throw new InvalidJobException("a table is a folder such as /shop/sales, not " + path);
    } else if (!await(files.exists(table))) {
      throw new InvalidJobException(
          VERSIONED.matcher(table).matches()
              ? "name the table itself, and not its version " + path
              : "there is no table " + path);
    }
    return table;
  }

  private static String trimmed(String path) {
    return path.replaceFirst("/+$", "");
  }

  /** Empty for a plain table. */
  public Optional<TableLog> log(String folder) {
    return TableLog.of(LogSource.of(files), folder);
  }

  /** For work that a plain table cannot do. */
  public TableLog requiredLog(String folder) {
    return log(folder)
        .orElseThrow(
            () ->
                new InvalidJobException(
                    folder
                        + " is a plain table, which keeps no versions; `gfs snapshot` saves one, and `mr convert --to delta` makes a table that keeps them"));
  }

  /** The table as it is now. */
  public TableState open(String path) {
    String folder = folder(path);
    return log(folder)
        .map(log -> log.open(files, folder, OptionalLong.empty()))
        .orElseGet(() -> await(TableState.ofPlain(files, folder)));
  }

  /** Also takes a version such as {@code /sales@v3}, unless that name exists. */
  public Description describe(String path) {
    Matcher old = VERSIONED.matcher(trimmed(path));
    if (old.matches() && !await(LogSource.of(files).isOwnName(old.group()))) {
      String folder = folder(old.group(1));
      return describe(
          requiredLog(folder).open(files, folder, OptionalLong.of(Long.parseLong(old.group(2)))));
    }
    return describe(open(path));
  }

  private Description describe(TableState table) {
    if (!table.hasLog()
        && !table.files().isEmpty()
        && !table.format().equals(BinaryFormat.PARQUET)) {
      return new Description(table, sampled(table), OptionalLong.empty());
    }
    Set<String> complete =
        new HashSet<>(table.hasLog() ? table.complete() : ColumnNames.of(table.shape().columns()));
    AtomicLong rows =
        new AtomicLong(table.files().stream().mapToLong(file -> file.rows().orElse(0)).sum());
    Footers.forEach(
        files,
        table.files().stream().filter(file -> file.rows().isEmpty() && file.bytes() > 0).toList(),
        (file, facts) -> {
          rows.addAndGet(facts.rows() - file.deleted());
          if (!table.hasLog()) {
            Map<String, String> folders = FolderColumns.of(file.path());
            complete.removeIf(
                name -> !facts.complete().contains(name) && folders.get(name) == null);
          }
        });
    return new Description(
        table,
        table.shape().columns().stream()
            .map(column -> column.with(column.name(), !complete.contains(column.name())))
            .toList(),
        OptionalLong.of(rows.get()));
  }

  /** The columns of the first rows of the first file. */
  private List<Column> sampled(TableState table) {
    TableState.File file =
        table.files().stream().filter(one -> one.bytes() > 0).findFirst().orElse(null);
    if (file == null) {
      return List.of();
    }
    RandomInput bytes = new SourceFile(LogSource.of(files), file.path(), file.bytes(), 0);
    try {
      return TableHead.of(file.path(), bytes, Map.of(), SAMPLE).columns().stream()
          .map(column -> column.with(column.name(), true))
          .toList();
    } catch (IOException | FaultException e) {
      throw new InvalidJobException(
          table.path() + " cannot be read as a table: " + e.getMessage(), e);
    }
  }
}
