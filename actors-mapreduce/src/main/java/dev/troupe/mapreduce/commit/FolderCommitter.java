package dev.troupe.mapreduce.commit;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.files.Batches;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** Commits to a table that is nothing but the files in a folder. */
final class FolderCommitter implements TableCommitter {

  /** Has an empty folder for each key. Shells and other readers pass over its name. */
  private static final String KEYS = ".troupe-keys";

  @Override
  public String kind() {
    return "";
  }

  @Override
  public CompletionStage<Optional<String>> begin(JobFiles files, TableWrite write) {
    ReplaceRules.checkPossible(write);
    return hasKey(files, write)
        .thenCompose(
            repeat ->
                repeat
                    ? completedStage(Optional.empty())
                    : look(files, write).thenApply(Optional::of));
  }

  private static CompletionStage<String> look(JobFiles files, TableWrite write) {
    return TableFiles.of(files, write.table())
        .thenCompose(
            table ->
                new LayoutCheck(files, write, table)
                    .ofWriter()
                    .thenApply(fits -> table.toState(write.mode() != WriteMode.APPEND)));
  }

  /** All checks come after the version is read, so the merge fails if one of them is outdated. */
  @Override
  public CompletionStage<Boolean> commit(
      JobFiles files, TableWrite write, String state, String staged) {
    return TableFiles.of(files, write.table())
        .thenCompose(
            table ->
                Unconfirmed.checkFirst(files, write)
                    .thenCompose(first -> hasKey(files, write))
                    .thenCompose(
                        repeat ->
                            repeat
                                ? completedStage(true)
                                : TableFiles.of(files, staged)
                                    .thenCompose(
                                        parts -> merge(files, write, state, table, parts))));
  }

  private static CompletionStage<Boolean> merge(
      JobFiles files, TableWrite write, String state, TableFiles table, TableFiles parts) {
    SortedMap<String, String> now = table.digests();
    List<String> replaced = ReplaceRules.replaced(write, now.keySet(), parts.digests().keySet());
    ReplaceRules.checkUnchanged(write, replaced, TableFiles.digestsOf(state), now);
    return new LayoutCheck(files, write, table)
        .ofParts(parts)
        .thenCompose(
            fits ->
                keyIn(parts.root(), write)
                    .map(files::makeFolder)
                    .orElse(completedStage(Done.getInstance())))
        .thenCompose(ready -> records(files, write, replaced, now.keySet()))
        .thenCompose(
            kept ->
                files.merge(
                    new FolderMerge(
                        parts.root(),
                        write.table(),
                        Optional.of(table.version()),
                        replaced.stream().map(folder -> write.table() + folder).toList(),
                        kept,
                        write.receipt())))
        .thenApply(
            outcome -> {
              if (outcome == FolderMerge.Outcome.TAKEN) {
                throw new InvalidJobException(
                    "a file in " + write.table() + " has a name that this run needs");
              }
              return outcome == FolderMerge.Outcome.MERGED;
            });
  }

  /**
   * The records of earlier runs that must outlive the replaced folders. A run that rewrites its
   * table leaves their rows there, so their keys hold. Each folder may have been a run's output.
   */
  private static CompletionStage<List<String>> records(
      JobFiles files, TableWrite write, List<String> replaced, Set<String> withFiles) {
    if (!TableWrite.isAmong(write.table(), write.inputs())) {
      return completedStage(List.of());
    }
    return Batches.flatMap(
        ReplaceRules.foldersIn(replaced, withFiles),
        folder ->
            files
                .names(write.table() + folder)
                .thenApply(
                    names ->
                        names.stream()
                            .filter(name -> name.equals(KEYS) || Unconfirmed.isRecord(name))
                            .map(name -> (folder + "/" + name).substring(1))
                            .toList()));
  }

  private static Optional<String> keyIn(String folder, TableWrite write) {
    return write.key().map(key -> folder + "/" + KEYS + "/" + TableWrite.digest(key));
  }

  private static CompletionStage<Boolean> hasKey(JobFiles files, TableWrite write) {
    return keyIn(write.table(), write).map(files::exists).orElse(completedStage(false));
  }
}
