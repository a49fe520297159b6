package dev.troupe.mapreduce.task.files;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds each {@link LoggedTable} that a job's input reaches into. It checks no folder twice. */
final class LoggedTables {

  /**
   * The subfolder by which a format is known.
   *
   * @param file must be in that subfolder, if its own name is a common one
   */
  private record Log(String format, String folder, Optional<Pattern> file) {
    Log(String format, String folder) {
      this(format, folder, Optional.empty());
    }

    Log(String format, String folder, String file) {
      this(format, folder, Optional.of(Pattern.compile(file)));
    }
  }

  private static final String UUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

  private static final List<Log> LOGS =
      List.of(
          new Log(LoggedTable.DELTA, "_delta_log"),
          new Log("Hudi", ".hoodie"),
          new Log("Spark's streaming", "_spark_metadata"),
          new Log(
              "Iceberg", "metadata", "(v\\d+|\\d+-" + UUID + ")(\\.gz)?\\.metadata\\.json(\\.gz)?"),
          new Log("Paimon", "manifest", "manifest-list-" + UUID + "-\\d+"));

  /** DuckLake has its log in a database, so only the names of its files tell it. */
  private static final Pattern DUCK_LAKE =
      Pattern.compile("ducklake-" + UUID + "(-delete)?\\.parquet");

  private final FileTree tree;
  private final Set<String> checked = ConcurrentHashMap.newKeySet();

  LoggedTables(FileTree tree) {
    this.tree = tree;
  }

  static boolean isNameOfLog(String name) {
    return LOGS.stream().anyMatch(log -> log.folder().equals(name));
  }

  /**
   * The tables that these files and folders are, or lie in.
   *
   * @param listed the content of the folders that the walk has seen, by path
   */
  CompletionStage<List<LoggedTable>> around(
      List<Entry> entries, Map<String, CompletionStage<List<Entry>>> listed) {
    List<String> folders = new ArrayList<>();
    entries.stream()
        .map(entry -> entry.isFolder() ? entry.path() : parent(entry.path()))
        .distinct()
        .forEach(
            nearest -> {
              for (String at = tree.absolute(nearest); checked.add(at); at = parent(at)) {
                folders.add(at);
              }
            });
    Stream<LoggedTable> byNames =
        entries.stream()
            .filter(entry -> DUCK_LAKE.matcher(entry.name()).matches())
            .map(entry -> new LoggedTable(parent(entry.path()), "DuckLake"))
            .distinct();
    return Batches.flatMap(
            folders, folder -> Batches.flatMap(LOGS, log -> ifLogged(folder, log, listed)))
        .thenApply(byLogs -> Stream.concat(byLogs.stream(), byNames).toList());
  }

  private CompletionStage<List<LoggedTable>> ifLogged(
      String folder, Log log, Map<String, CompletionStage<List<Entry>>> listed) {
    CompletionStage<Optional<Entry>> found =
        listed.containsKey(folder)
            ? listed
                .get(folder)
                .thenApply(all -> all.stream().filter(e -> e.name().equals(log.folder())).findAny())
            : tree.stat((folder.equals("/") ? "" : folder) + "/" + log.folder());
    return found
        .thenCompose(
            entry ->
                entry.filter(Entry::isFolder).isPresent()
                    ? isLog(entry.get().path(), log, listed)
                    : completedFuture(false))
        .thenApply(is -> is ? List.of(new LoggedTable(folder, log.format())) : List.of());
  }

  private CompletionStage<Boolean> isLog(
      String path, Log log, Map<String, CompletionStage<List<Entry>>> listed) {
    if (log.file().isEmpty()) {
      return completedFuture(true);
    }
    return listed
        .computeIfAbsent(path, tree::list)
        .thenApply(
            all -> all.stream().map(Entry::name).anyMatch(log.file().get().asMatchPredicate()))
        // A folder of that name above the input may be another user's.
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof IOException
                        || failure.getCause() instanceof InvalidJobException
                        || GfsException.isDenial(failure)
                    ? completedFuture(false)
                    : CompletableFuture.failedFuture(failure));
  }

  /** The root is its own parent. */
  private static String parent(String path) {
    int slash = path.lastIndexOf('/');
    return slash == 0 ? "/" : path.substring(0, Math.max(0, slash));
  }
}
