package dev.troupe.mapreduce.commit;

import static dev.troupe.mapreduce.storage.JobFilesException.orIfLasting;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.key.EarlierRun;
import dev.troupe.mapreduce.key.InputDigest;
import dev.troupe.mapreduce.key.RunRecords;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.InputListing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;

/**
 * Keeps the {@link RunRecords} of a plain table, as empty folders with hidden names. Shells and
 * other readers pass over those, whereas polars would refuse a table with a file that is no part.
 */
record KeyFolders(JobFiles files, TableWrite write) {
  private static final String KEYS = ".troupe-keys";

  /**
   * The arguments of a {@link FolderMerge}.
   *
   * @param replaced each with a slash before it, or empty for the table
   */
  record Upkeep(List<String> replaced, List<String> kept) {}

  /** The path within the table that stands for this run, if it can be repeated. */
  private Optional<String> name() {
    return write
        .key()
        .map(key -> KEYS + "/" + TableWrite.digest(key))
        .or(() -> Unconfirmed.record("", write.parameters()).map(path -> path.substring(1)));
  }

  CompletionStage<EarlierRun> earlier() {
    String name = name().orElseThrow();
    return files
        .exists(write.table() + "/" + name)
        .thenCompose(
            known ->
                known
                    ? CommitWatch.of(files, List.of(write.table()))
                        .atOneMoment(
                            () ->
                                records(write.table())
                                    .thenCombine(
                                        TableFiles.of(files, write.table()),
                                        (records, table) ->
                                            new RunRecords(table.pathsIn(""), records).find(name)))
                    : completedStage(EarlierRun.NONE));
  }

  /** The paths of the records in a folder that may have been a run's output. */
  private CompletionStage<List<String>> records(String folder) {
    return files
        .names(folder)
        .thenCompose(
            names ->
                (names.contains(KEYS)
                        ? files.names(folder + "/" + KEYS)
                        : completedStage(List.<String>of()))
                    .thenApply(
                        keys ->
                            Stream.concat(
                                    keys.stream().map(key -> KEYS + "/" + key),
                                    names.stream().filter(Unconfirmed::isRecord))
                                .toList()));
  }

  /** Puts the new records beside the parts, and tells what becomes of the old ones. */
  CompletionStage<Upkeep> stage(TableFiles table, TableFiles parts, List<String> replaced) {
    List<String> own = new ArrayList<>();
    name()
        .ifPresent(
            name ->
                own.addAll(
                    RunRecords.of(name, InputDigest.in(write.parameters()), parts.pathsIn(""))));
    if (write.key().isPresent()) {
      own.add(name().orElseThrow()); // tells that the run has taken effect
    }
    return make(parts.root(), own)
        .thenCompose(
            made ->
                replaced.isEmpty()
                    ? completedStage(new Upkeep(replaced, List.of()))
                    : copied().thenCompose(input -> upkeep(table, parts, replaced, input)));
  }

  /**
   * Likewise for a {@link Rewrite} of these files. The records follow only rows that stay as they
   * are.
   */
  CompletionStage<Upkeep> stageRewrite(TableFiles table, TableFiles parts, List<String> gone) {
    if (write.rewrite().orElseThrow().changesRows()) {
      return completedStage(new Upkeep(gone, List.of()));
    }
    return records(write.table())
        .thenCompose(
            records -> upkeep(table, parts, "", records, false, Set.copyOf(gone)::contains))
        .thenApply(
            keys ->
                new Upkeep(
                    Stream.concat(gone.stream(), keys.replaced().stream()).toList(), List.of()));
  }

  private CompletionStage<List<Done>> make(String folder, List<String> records) {
    return Batches.map(records, record -> files.makeFolder(folder + "/" + record));
  }

  /** The files whose rows the run has copied, if it has only copied. */
  private CompletionStage<List<FileTree.Entry>> copied() {
    return !write.copies()
        ? completedStage(List.of())
        : orIfLasting(files.listing(write.inputs()).thenApply(InputListing::files), List.of());
  }

  private CompletionStage<Upkeep> upkeep(
      TableFiles table, TableFiles parts, List<String> replaced, List<FileTree.Entry> input) {
    String source = write.inputs().get(0).replaceFirst("/+$", "");
    if (write.mode() != WriteMode.REPLACE_ALL
        || TableWrite.isAmong(write.table(), write.inputs())
        || input.isEmpty()
        || !input.stream().allMatch(file -> file.path().startsWith(source + "/"))) {
      return keep(table, parts, replaced, input);
    }
    TableFiles then = new TableFiles(source, FolderVersion.ABSENT, input);
    return files
        .names(source + "/" + KEYS)
        .thenCompose(
            theirs ->
                files
                    .names(write.table() + "/" + KEYS)
                    .thenCompose(
                        ours ->
                            Collections.disjoint(Set.copyOf(theirs), ours)
                                    && !shareFiles(table, then)
                                ? keep(table, parts, replaced, input)
                                : rollBack(then, theirs, parts)
                                    .thenApply(made -> new Upkeep(replaced, List.of()))));
  }

  /** A table that is replaced by a snapshot of itself gets the keys that it had then. */
  private CompletionStage<List<Done>> rollBack(
      TableFiles snapshot, List<String> keys, TableFiles parts) {
    List<String> paths = snapshot.pathsIn("");
    return make(
        parts.root(),
        new RunRecords(paths, keys.stream().map(key -> KEYS + "/" + key).toList())
            .afterCopy(paths, parts.pathsIn("")));
  }

  private CompletionStage<Upkeep> keep(
      TableFiles table, TableFiles parts, List<String> replaced, List<FileTree.Entry> input) {
    boolean ofTable = TableWrite.isAmong(write.table(), write.inputs());
    Set<String> gone =
        new TreeSet<>(
            ofTable || write.mode() != WriteMode.REPLACE_ALL
                ? ReplaceRules.foldersIn(replaced, table.digests().keySet())
                : replaced);
    Set<String> read = input.stream().map(FileTree.Entry::path).collect(Collectors.toSet());
    Predicate<String> wasCopied =
        path ->
            read.contains(write.table() + path)
                && gone.contains(path.substring(0, path.lastIndexOf('/')));
    Set<String> outputs = new TreeSet<>(gone);
    outputs.add("");
    return Batches.flatMap(
            List.copyOf(outputs),
            folder ->
                records(write.table() + folder)
                    .thenCompose(
                        records ->
                            records.isEmpty()
                                ? completedStage(List.<Upkeep>of())
                                : upkeep(
                                        table,
                                        parts,
                                        folder,
                                        records,
                                        gone.contains(folder),
                                        wasCopied)
                                    .thenApply(List::of)))
        .thenApply(
            all ->
                new Upkeep(
                    Stream.concat(
                            replaced.stream(), all.stream().flatMap(one -> one.replaced.stream()))
                        .toList(),
                    all.stream().flatMap(one -> one.kept.stream()).toList()));
  }

  private static boolean shareFiles(TableFiles one, TableFiles other) {
    return !Collections.disjoint(namesAndLengths(one), namesAndLengths(other));
  }

  private static Set<String> namesAndLengths(TableFiles table) {
    return table.all().stream()
        .map(file -> file.path().substring(table.root().length()) + " " + file.length())
        .collect(Collectors.toSet());
  }

  /** The records of one folder outlive it, and follow the rows that are copied. */
  private CompletionStage<Upkeep> upkeep(
      TableFiles table,
      TableFiles parts,
      String folder,
      List<String> before,
      boolean goes,
      Predicate<String> wasCopied) {
    List<String> paths = table.pathsIn(folder);
    Set<String> after =
        new TreeSet<>(
            new RunRecords(paths, before)
                .afterCopy(
                    paths.stream().filter(path -> wasCopied.test(folder + path)).toList(),
                    parts.pathsIn(folder)));
    List<String> outdated = before.stream().filter(one -> !after.contains(one)).toList();
    // One step moves only so many names, so the keys stay or are made anew as a whole.
    boolean newKeys = goes && outdated.stream().anyMatch(one -> one.startsWith(KEYS));
    List<String> staying =
        before.stream()
            .filter(one -> after.contains(one) && !(newKeys && one.startsWith(KEYS)))
            .toList();
    staying.forEach(after::remove);
    Upkeep upkeep =
        goes
            ? new Upkeep(
                List.of(),
                staying.stream()
                    .map(one -> (folder + "/" + (one.startsWith(KEYS) ? KEYS : one)).substring(1))
                    .distinct()
                    .toList())
            : new Upkeep(outdated.stream().map(one -> folder + "/" + one).toList(), List.of());
    return make(parts.root() + folder, List.copyOf(after)).thenApply(made -> upkeep);
  }
}
