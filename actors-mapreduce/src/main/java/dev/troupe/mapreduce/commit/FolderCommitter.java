package dev.troupe.mapreduce.commit;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.key.EarlierRun;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.FolderColumns;
import dev.troupe.mapreduce.upkeep.Footers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Commits to a table that is nothing but the files in a folder. */
final class FolderCommitter implements TableCommitter {
  /** dask and fastparquet read only the files that this one lists, so a commit deletes it. */
  private static final String SUMMARY = "/_metadata";

  /** To count the rows of more files would keep the commit for too long. */
  private static final int MAX_COUNTED_FILES = 10_000;

  @Override
  public String kind() {
    return "";
  }

  @Override
  public CompletionStage<Map<String, String>> kept(JobFiles files, TableWrite write) {
    if (write.mode() != WriteMode.REPLACE_ALL || write.columns().isEmpty()) {
      return completedStage(Map.of());
    }
    ReplaceRules.checkPossible(write);
    return TableFiles.of(files, write.table())
        .thenCompose(table -> TableModel.ifReadable(files, table))
        .thenApply(
            model -> model.map(it -> write.keptFolders(it.layout().folders())).orElse(Map.of()));
  }

  @Override
  public CompletionStage<EarlierRun> earlier(JobFiles files, TableWrite write) {
    return new KeyFolders(files, write).earlier();
  }

  @Override
  public CompletionStage<Optional<String>> begin(JobFiles files, TableWrite write) {
    ReplaceRules.checkPossible(write);
    return isRepeat(files, write)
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
                checkWriter(files, write, table)
                    .thenApply(fits -> table.toState(write.mode() != WriteMode.APPEND)));
  }

  private static CompletionStage<Void> checkWriter(
      JobFiles files, TableWrite write, TableFiles table) {
    if (write.writer().isEmpty() || !write.mode().keepsRows()) {
      return completedStage(null);
    }
    return TableModel.of(files, table)
        .thenCompose(
            model ->
                model.isEmpty()
                    ? completedStage(null)
                    : new LayoutCheck(write, model.get().layout())
                        .ofWriter(files, write.writer().get())
                        .thenRun(() -> rangeOf(write, model.get().layout())));
  }

  /** All checks come after the version is read, so the merge fails if one of them is outdated. */
  @Override
  public CompletionStage<Optional<Map<String, Long>>> commit(
      JobFiles files, TableWrite write, String state, String staged) {
    return TableFiles.of(files, write.table())
        .thenCompose(
            table ->
                Unconfirmed.checkFirst(files, write)
                    .thenCompose(first -> isRepeat(files, write))
                    .thenCompose(
                        repeat ->
                            repeat
                                ? completedStage(Optional.of(Map.of()))
                                : TableFiles.of(files, staged)
                                    .thenCompose(
                                        parts -> commit(files, write, state, table, parts))));
  }

  /**
   * A run's effect on the table.
   *
   * @param replaced its folders that go, or the files of a {@link Rewrite}
   */
  private record Change(List<String> replaced, Map<String, Long> notes) {}

  /** Of the table and of the run, if they have files. */
  private record Layouts(Optional<Layout> theirs, Optional<Layout> ours) {

    /** The folders' columns that have one type in both. */
    List<Column> typedFolders() {
      return theirs.stream()
          .flatMap(
              table ->
                  table.columns().orElse(List.of()).stream()
                      .filter(one -> table.folders().contains(one.name())))
          .filter(
              one ->
                  ours.flatMap(run -> run.kindOfFolder(one.name())).equals(Optional.of(one.kind())))
          .toList();
    }
  }

  private static CompletionStage<Optional<Map<String, Long>>> commit(
      JobFiles files, TableWrite write, String state, TableFiles table, TableFiles staged) {
    return (write.mode().keepsRows()
            ? TableModel.of(files, table)
            : TableModel.ifReadable(files, table))
        .thenCompose(
            model ->
                TableModel.of(files, staged)
                    .thenCompose(
                        ours -> {
                          Layouts both =
                              new Layouts(
                                  model.map(TableModel::layout), ours.map(TableModel::layout));
                          return new StagedFolders(files, table, staged)
                              .rename(
                                  write.mode().keepsRows() ? both.typedFolders() : List.of(),
                                  write.rewrite().isPresent())
                              .thenCompose(
                                  parts ->
                                      carryOut(
                                          files,
                                          write,
                                          table,
                                          model,
                                          parts,
                                          decide(
                                              write,
                                              state,
                                              table,
                                              parts,
                                              both.theirs(),
                                              both.ours())));
                        }));
  }

  private static CompletionStage<Optional<Map<String, Long>>> carryOut(
      JobFiles files,
      TableWrite write,
      TableFiles table,
      Optional<TableModel> model,
      TableFiles parts,
      Change change) {
    Set<String> replaced = Set.copyOf(change.replaced());
    Map<Boolean, List<FileTree.Entry>> goes =
        table.all().stream()
            .filter(file -> file.length() > 0)
            .collect(
                Collectors.partitioningBy(
                    file ->
                        ReplaceRules.isWithin(
                            file.path().substring(table.root().length()), replaced)));
    return notes(files, write, table, parts, goes.get(true), change)
        .thenCompose(
            notes ->
                stageKeys(new KeyFolders(files, write), table, parts, change)
                    .thenCompose(
                        keys ->
                            new EmptyTable(files, table, parts)
                                .stage(model, !goes.get(false).isEmpty())
                                .thenCompose(
                                    needless -> merge(files, write, table, parts, keys, needless)))
                    .thenApply(merged -> merged ? Optional.of(notes) : Optional.empty()));
  }

  private static CompletionStage<Map<String, Long>> notes(
      JobFiles files,
      TableWrite write,
      TableFiles table,
      TableFiles parts,
      List<FileTree.Entry> gone,
      Change change) {
    Set<Map<String, String>> written =
        parts.all().stream()
            .map(part -> FolderColumns.of(parts.folderOf(part) + "/"))
            .collect(Collectors.toSet());
    boolean counts = gone.size() <= MAX_COUNTED_FILES;
    return Batches.flatMap(
            write.rewrite().isPresent() ? List.of() : gone,
            file ->
                (counts ? rowsOf(files, file) : completedStage(OptionalLong.empty()))
                    .thenApply(
                        rows ->
                            List.of(
                                new Replaced(
                                    table.folderOf(file).replaceFirst("^/", ""),
                                    file.length(),
                                    rows,
                                    written.contains(
                                        FolderColumns.of(table.folderOf(file) + "/"))))))
        .thenCompose(
            all -> {
              Map<String, Long> notes = Replaced.notes(write, all);
              notes.putAll(change.notes());
              return CommitNotes.save(files, write, notes).thenApply(saved -> notes);
            });
  }

  /** A damaged file must not keep a run from replacing it. */
  private static CompletionStage<OptionalLong> rowsOf(JobFiles files, FileTree.Entry file) {
    return EmptyTable.isItsPart(file.path())
        ? completedStage(OptionalLong.of(0))
        : !file.path().endsWith(".parquet")
            ? completedStage(OptionalLong.empty())
            : completedStage(file)
                .thenCompose(one -> Footers.of(files, one.path(), one.length()))
                .handle(
                    (facts, failure) ->
                        failure == null ? OptionalLong.of(facts.rows()) : OptionalLong.empty());
  }

  private static CompletionStage<KeyFolders.Upkeep> stageKeys(
      KeyFolders keys, TableFiles table, TableFiles parts, Change change) {
    return keys.write().rewrite().isPresent()
        ? keys.stageRewrite(table, parts, change.replaced())
        : keys.stage(table, parts, change.replaced());
  }

  /** The files that go, each with a slash before it. */
  private static List<String> rewritten(Rewrite rewrite, TableFiles table) {
    Map<String, String> paths = new HashMap<>();
    table.all().forEach(file -> paths.put(TableFiles.identity(file), file.path()));
    rewrite.checkAgainst("", paths, rewrite.filter()::excludesFolder);
    return rewrite.removed().stream()
        .map(file -> paths.get(file).substring(table.root().length()))
        .sorted()
        .toList();
  }

  private static Change decide(
      TableWrite write,
      String state,
      TableFiles table,
      TableFiles parts,
      Optional<Layout> theirs,
      Optional<Layout> ours) {
    Optional<LayoutCheck> check =
        theirs.filter(both -> ours.isPresent()).map(layout -> new LayoutCheck(write, layout));
    SortedMap<String, String> now = table.digests();
    Set<String> strings = check.map(it -> it.strings(ours.orElseThrow())).orElse(Set.of());
    if (write.rewrite().isPresent()) {
      List<String> gone = rewritten(write.rewrite().get(), table);
      check.ifPresent(it -> it.check(ours.orElseThrow()));
      // A key in a folder of another spelling was not found, and would be there twice.
      Set<String> newFolders = new HashSet<>(parts.digests().keySet());
      newFolders.removeAll(now.keySet());
      var unused = ReplaceRules.withOtherSpellings(write, now.keySet(), newFolders, strings);
      return new Change(gone, Map.of());
    }
    SortedMap<String, String> before = TableFiles.digestsOf(state);
    Set<String> written = parts.digests().keySet();
    if (write.mode().keepsRows()) {
      check.ifPresent(it -> it.check(ours.orElseThrow()));
    }
    List<String> replaced =
        theirs
            .or(() -> ours)
            .flatMap(layout -> rangeOf(write, layout))
            .map(
                range ->
                    ReplaceRules.replaced(
                        write, range, before.keySet(), now.keySet(), written, strings))
            .orElseGet(() -> ReplaceRules.replaced(write, now.keySet(), written, strings));
    ReplaceRules.checkUnchanged(write, replaced, before, now);
    if (check.isPresent() && !write.mode().keepsRows()) {
      return new Change(
          replaced, CommitNotes.changes(write, theirs.orElseThrow(), ours.orElseThrow()));
    }
    return new Change(replaced, Map.of());
  }

  private static Optional<RunRange> rangeOf(TableWrite write, Layout layout) {
    return RunRange.of(write, layout.folders(), layout.columns().orElse(List.of()));
  }

  private static CompletionStage<Boolean> merge(
      JobFiles files,
      TableWrite write,
      TableFiles table,
      TableFiles parts,
      KeyFolders.Upkeep keys,
      List<String> needless) {
    return files
        .merge(
            new FolderMerge(
                parts.root(),
                write.table(),
                Optional.of(table.version()),
                Stream.of(keys.replaced(), needless, List.of(SUMMARY))
                    .flatMap(List::stream)
                    .map(folder -> write.table() + folder)
                    .toList(),
                keys.kept(),
                write.receipt()))
        .thenApply(
            outcome -> {
              if (outcome == FolderMerge.Outcome.TAKEN) {
                throw new InvalidJobException(
                    "a file in " + write.table() + " has a name that this run needs");
              }
              return outcome == FolderMerge.Outcome.MERGED;
            });
  }
}
