package dev.troupe.mapreduce.delta;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.upkeep.Tables;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The actions of one version, by their kinds.
 *
 * @param millis its writer's time, which unlike that of its file outlasts a copy of the table
 */
record LogEntry(long version, long millis, Map<String, List<Action>> actions) {

  /** Reads these entries in their order. It blocks. */
  static void forEach(LogFiles log, Collection<Entry> files, Consumer<LogEntry> take) {
    Tables.await(
        log.readEach(List.copyOf(files), (file, bytes) -> take.accept(parse(file, bytes))));
  }

  static LogEntry parse(Entry file, byte[] bytes) {
    Map<String, List<Action>> actions = new HashMap<>();
    LogFiles.parse(
        file.path(),
        bytes,
        (kind, action) -> actions.computeIfAbsent(kind, none -> new ArrayList<>()).add(action));
    Action info = actions.getOrDefault("commitInfo", List.of(Action.of())).get(0);
    long millis =
        Stream.of("inCommitTimestamp", "timestamp")
            .filter(name -> info.fields().get(name) instanceof Number)
            .map(info::number)
            .findFirst()
            .orElse(file.modifiedMillis());
    return new LogEntry(LogSegment.versionOf(file.path()).orElseThrow(), millis, actions);
  }

  List<Action> all(String kind) {
    return actions.getOrDefault(kind, List.of());
  }

  /** A text in its {@code commitInfo}, where writers may put anything. */
  Optional<String> info(String name) {
    return all("commitInfo").stream()
        .map(info -> info.fields().get(name))
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .findFirst();
  }

  /** The {@code commitInfo} of a run or command that has this folder. */
  static Action provenance(
      String folder, String operation, Map<String, String> parameters, long millis) {
    Action info =
        Action.of(
            "timestamp",
            millis,
            "operation",
            operation,
            "operationParameters",
            parameters,
            "engineInfo",
            "Troupe");
    return TableWrite.userOf(folder).map(user -> info.with("userName", user)).orElse(info);
  }

  /**
   * Makes these lines the version after the snapshot, and deletes files in the same step. It
   * blocks.
   *
   * @param listing the one from which the snapshot is
   * @param folder the command's own
   * @return false if another writer has made that version, so that nothing has happened
   */
  static boolean commit(
      JobFiles files,
      Snapshot table,
      LogSegment.Listing listing,
      List<Action> lines,
      List<String> deleted,
      String folder) {
    String staged = folder + "/version-" + (table.version() + 1);
    Tables.await(
        files.write(
            staged + "/" + LogSegment.entryPath(table.version() + 1), LogFiles.bytes(lines)));
    LogSegment.Listing now = Tables.await(new LogFiles(LogSource.of(files), table.table).list());
    if (now.latest() > table.version()) {
      return false;
    } else if (!Objects.equals(now.entries().lastEntry(), listing.entries().lastEntry())) {
      throw madeAnew(table);
    }
    FolderMerge merge =
        new FolderMerge(
            staged, table.table, Optional.empty(), deleted, List.of(), staged + "-merged");
    if (Tables.await(files.merge(merge)) != FolderMerge.Outcome.MERGED) {
      return false;
    }
    Tables.await(Checkpoint.ifDue(files, table, listing, System.currentTimeMillis()));
    return true;
  }

  static InvalidJobException madeAnew(Snapshot table) {
    return new InvalidJobException(
        table.table + " was deleted or made anew since this command began; run it again");
  }
}
