package dev.troupe.mapreduce.delta;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.CommitNotes;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.commit.Unconfirmed;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.apache.pekko.Done;

/**
 * Commits a run's parts by optimistic concurrency control. The next entry of the log is written
 * beside them, and one step of the GFS master moves both into the table, unless the entry's name is
 * taken. So a run that never commits leaves nothing there.
 */
final class Transaction {

  /** Each reads only the new entries, so that it keeps up with a busy writer. */
  private static final int MAX_TRIES = 20;

  private final JobFiles files;
  private final TableWrite write;
  private final String staged;
  private final Parts parts;
  private final LogFiles log;
  private final String tableId;

  /** The version up to which no entry conflicts with the run. */
  private long checked;

  Transaction(JobFiles files, TableWrite write, String state, String staged, Parts parts) {
    this.files = files;
    this.write = write;
    this.staged = staged;
    this.parts = parts;
    log = new LogFiles(LogSource.of(files), write.table());
    String[] begun = state.split(" ", 2);
    checked = Long.parseLong(begun[0]);
    tableId = begun[1];
  }

  /** The state that a run keeps of the table from its beginning to its commit. */
  static String state(Snapshot table) {
    return table.version() + " " + idOf(table);
  }

  private static String idOf(Snapshot table) {
    return table.exists() ? table.metadata().text("id") : "";
  }

  /** Its notes; empty if other writers were first each time. */
  CompletionStage<Optional<Map<String, Long>>> commit(Snapshot table) {
    return tries(table, MAX_TRIES);
  }

  private CompletionStage<Optional<Map<String, Long>>> tries(Snapshot table, int left) {
    return left == 0
        ? completedFuture(Optional.empty())
        : log.listIfThere()
            .thenCompose(
                listing ->
                    listing.latest() < table.version()
                        ? completedFuture(Optional.empty())
                        : log.advance(table, listing)
                            .thenCompose(now -> unlessRepeat(now, listing, left)));
  }

  private CompletionStage<Optional<Map<String, Long>>> unlessRepeat(
      Snapshot table, LogSegment.Listing listing, int left) {
    CompletionStage<Boolean> isRepeat =
        write.key().isEmpty()
            ? completedFuture(false)
            : RunHistory.find(log, listing, table, write).thenApply(run -> run.isRepeatedBy(write));
    return isRepeat.thenCompose(
        repeat ->
            repeat
                ? completedFuture(Optional.of(Map.of()))
                : CommitRules.of(log, listing, table, write)
                    .thenCompose(rules -> once(rules, listing, left)));
  }

  private CompletionStage<Optional<Map<String, Long>>> once(
      CommitRules rules, LogSegment.Listing listing, int left) {
    Snapshot table = rules.table();
    if (table.version() < checked || !(tableId.isEmpty() || tableId.equals(idOf(table)))) {
      throw new InvalidJobException(
          write.table() + " was deleted or made anew since this run began; run it again");
    }
    if (!table.mapping().equals(parts.mapping())) {
      return completedFuture(Optional.empty()); // the parts are read again
    }
    long millis = System.currentTimeMillis();
    List<Action> entry = rules.entry(parts, millis);
    Map<String, Long> notes = rules.notes(parts);
    return checkConflicts(rules, listing)
        .thenCompose(none -> Unconfirmed.checkFirst(files, write))
        .thenCompose(first -> CommitNotes.save(files, write, notes))
        .thenCompose(saved -> stage(table.version() + 1, entry))
        .thenCompose(
            ready -> files.merge(FolderMerge.adding(staged, write.table(), write.receipt())))
        .thenCompose(
            outcome ->
                outcome == FolderMerge.Outcome.MERGED
                    ? Checkpoint.ifDue(files, table, listing, millis)
                        .thenApply(done -> Optional.of(notes))
                    : tries(table, left - 1));
  }

  private CompletionStage<Void> checkConflicts(CommitRules rules, LogSegment.Listing listing) {
    if (write.mode() == WriteMode.APPEND && !rules.dependsOnAllRows()) {
      return completedFuture(null);
    }
    Predicate<Action> replaced = rules.replaced(parts);
    return log.read(
            listing.after(checked, listing.latest()),
            (kind, action) -> rules.checkConflict(replaced, kind, action))
        .thenRun(() -> checked = listing.latest());
  }

  /**
   * The entries of earlier tries go only after the new one is there. So a second committer of this
   * run, such as a deposed coordinator, never moves the parts without an entry.
   */
  private CompletionStage<List<Done>> stage(long version, List<Action> entry) {
    String path = staged + "/" + LogSegment.entryPath(version);
    String folder = staged + "/" + LogSegment.FOLDER;
    return files
        .write(path, LogFiles.bytes(entry))
        .thenCompose(written -> files.names(folder))
        .thenCompose(
            names ->
                Batches.map(
                    names.stream()
                        .map(name -> folder + "/" + name)
                        .filter(other -> other.endsWith(".json") && other.compareTo(path) < 0)
                        .toList(),
                    files::delete));
  }
}
