package dev.troupe.mapreduce.delta;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.commit.RunColumns;
import dev.troupe.mapreduce.commit.TableCommitter;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.key.EarlierRun;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.LoggedTable;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Writes a run's output as the next version of a table. */
public final class DeltaCommitter implements TableCommitter {

  @Override
  public String kind() {
    return "delta";
  }

  @Override
  public CompletionStage<Optional<String>> begin(JobFiles files, TableWrite write) {
    LogFiles log = new LogFiles(LogSource.of(files), write.table());
    return isRepeat(files, write)
        .thenCompose(
            repeat ->
                repeat
                    ? completedFuture(Optional.empty())
                    : log.listIfThere()
                        .thenCompose(log::newest)
                        .thenCompose(
                            table -> {
                              CommitRules rules = new CommitRules(table, write);
                              rules.checkTable();
                              return (table.exists()
                                      ? completedFuture(null)
                                      : checkPlace(files, write.table()))
                                  .thenCompose(free -> checkColumns(files, rules))
                                  .thenApply(fits -> Optional.of(Transaction.state(table)));
                            }));
  }

  @Override
  public CompletionStage<EarlierRun> earlier(JobFiles files, TableWrite write) {
    LogFiles log = new LogFiles(LogSource.of(files), write.table());
    return log.listIfThere()
        .thenCompose(
            listing ->
                log.newest(listing)
                    .thenCompose(table -> RunHistory.find(log, listing, table, write)));
  }

  @Override
  public CompletionStage<Map<String, String>> kept(JobFiles files, TableWrite write) {
    LogFiles log = new LogFiles(LogSource.of(files), write.table());
    return log.listIfThere()
        .thenCompose(
            listing ->
                log.newest(listing)
                    .thenCompose(table -> CommitRules.of(log, listing, table, write)))
        .thenApply(CommitRules::kept);
  }

  /** A new table must hide no files, and lie in no other table. */
  private static CompletionStage<Void> checkPlace(JobFiles files, String table) {
    if ((table + "/").startsWith(JobPaths.ROOT + "/") || table.equals("/")) {
      throw new InvalidJobException("no table can be at " + table + ", where jobs work");
    }
    CompletionStage<Void> above = completedFuture(null);
    for (int end = table.indexOf('/', 1); end > 0; end = table.indexOf('/', end + 1)) {
      String outer = table.substring(0, end);
      above =
          above.thenAcceptBoth(
              files.exists(outer + "/" + LogSegment.FOLDER),
              (free, isTable) -> {
                if (isTable) {
                  throw new InvalidJobException(
                      "%s lies in the table %s; write to that table, with --mode"
                          .formatted(table, outer));
                }
              });
    }
    return above
        .thenCompose(free -> files.exists(table))
        .thenCompose(
            there ->
                there
                    ? files.listing(List.of(table)).thenAccept(found -> checkEmpty(table, found))
                    : completedFuture(null));
  }

  /** Another writer may have made the table since its log was looked for. */
  private static void checkEmpty(String table, InputListing found) {
    if (!found.files().isEmpty()
        && found.tables().stream()
            .filter(LoggedTable::isDelta)
            .noneMatch(one -> one.folder().equals(table))) {
      throw new InvalidJobException(
          table
              + " has files, but no log of Delta Lake; `mr convert --to delta` copies them to a new table");
    }
  }

  private static CompletionStage<Void> checkColumns(JobFiles files, CommitRules rules) {
    TableWrite write = rules.write();
    if (write.writer().isEmpty()) {
      return completedFuture(null);
    }
    rules.checkFolders(write.foldersBy());
    if (rules.keepsRows()) {
      var unused = rules.range(rules.table().shape());
    }
    return RunColumns.of(
            files,
            write,
            rules.keepsRows() ? Optional.of(rules.table().shape().columns()) : Optional.empty())
        .thenAccept(
            run -> run.ifPresent(own -> rules.schema(Parts.shapeOf(own, write.foldersBy()))));
  }

  @Override
  public CompletionStage<Optional<Map<String, Long>>> commit(
      JobFiles files, TableWrite write, String state, String staged) {
    LogFiles log = new LogFiles(LogSource.of(files), write.table());
    return log.listIfThere()
        .thenCompose(log::newest)
        .thenCompose(
            table ->
                Parts.in(log.source(), staged, write, table.mapping())
                    .thenCompose(
                        parts ->
                            new Transaction(files, write, state, staged, parts).commit(table)));
  }

  @Override
  public CompletionStage<Map<String, byte[]>> firstLog(
      LogSource source, TableWrite write, String staged) {
    return Parts.in(source, staged, write, ColumnMapping.NONE)
        .thenApply(
            parts ->
                new CommitRules(Snapshot.none(write.table()), write)
                    .entry(parts, System.currentTimeMillis()))
        .thenApply(lines -> Map.of(LogSegment.entryPath(0), LogFiles.bytes(lines)));
  }
}
