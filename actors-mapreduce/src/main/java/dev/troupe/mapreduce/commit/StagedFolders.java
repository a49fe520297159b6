package dev.troupe.mapreduce.commit;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.table.Column;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.Done;

/**
 * Gives the folders of a run's parts the table's {@link FolderNames} before they are merged into
 * it. A repetition after a crash does the rest.
 */
record StagedFolders(JobFiles files, TableFiles table, TableFiles parts) {
  /** No writer escapes any of these. */
  private static final Pattern PLAIN = Pattern.compile("[\\w.~=/-]*");

  /**
   * Returns the parts as they lie afterwards.
   *
   * @param moved whether the run has moved parts itself, which leaves empty folders of other names
   */
  CompletionStage<TableFiles> rename(List<Column> typed, boolean moved) {
    Set<String> written = parts.digests().keySet();
    Set<String> there = table.digests().keySet();
    if (!moved && written.stream().allMatch(PLAIN.asMatchPredicate())) {
      FolderNames names = new FolderNames(there, List.of(), typed);
      if (written.stream().allMatch(folder -> names.of(folder).equals(folder))) {
        return completedStage(parts);
      }
    }
    // A folder outlives the deletion of its rows.
    return foldersIn(table)
        .thenCompose(all -> move(new FolderNames(there, all, typed)))
        .thenCompose(done -> TableFiles.of(files, parts.root()));
  }

  private CompletionStage<List<Done>> move(FolderNames names) {
    Set<String> targets =
        parts.digests().keySet().stream().map(names::of).collect(Collectors.toSet());
    return Batches.flatMap(parts.all(), part -> move(part, names.of(parts.folderOf(part))))
        .thenCompose(moved -> foldersIn(parts))
        .thenCompose(
            all -> {
              Set<String> needed = new HashSet<>(ReplaceRules.foldersIn(List.of(""), targets));
              return Batches.flatMap(
                  all.stream().filter(folder -> !needed.contains(folder)).toList(),
                  folder -> deleteIfEmpty(parts.root() + folder));
            });
  }

  private CompletionStage<List<Done>> move(FileTree.Entry part, String folder) {
    String path = parts.root() + folder + part.path().substring(part.path().lastIndexOf('/'));
    return path.equals(part.path())
        ? completedStage(List.of())
        : files.move(part.path(), path, false).thenApply(List::of);
  }

  /** A committer that has lost its office may have missed a part that its successor was moving. */
  private CompletionStage<List<Done>> deleteIfEmpty(String folder) {
    return files
        .version(folder)
        .thenCompose(
            version ->
                version.files() > 0
                    ? completedStage(List.<Done>of())
                    : files.delete(folder).thenApply(List::of));
  }

  /** Those that are named by a column, with or without files, down to the depth of the parts. */
  private CompletionStage<List<String>> foldersIn(TableFiles tree) {
    long depth =
        parts.digests().keySet().stream()
            .mapToLong(folder -> folder.chars().filter(letter -> letter == '/').count())
            .max()
            .orElse(0);
    return foldersIn(tree.root(), Set.copyOf(tree.pathsIn("")), List.of(""), depth);
  }

  private CompletionStage<List<String>> foldersIn(
      String root, Set<String> noFolders, List<String> level, long depth) {
    if (depth == 0) {
      return completedStage(List.of());
    }
    return Batches.<String, String>flatMap(
            level,
            folder ->
                files
                    .names(root + folder)
                    .thenApply(
                        names ->
                            names.stream()
                                .filter(name -> name.matches("(?s)[^_.=].*=.*"))
                                .map(name -> folder + "/" + name)
                                .filter(path -> !noFolders.contains(path))
                                .toList()))
        .thenCompose(
            next ->
                foldersIn(root, noFolders, next, depth - 1)
                    .thenApply(below -> Stream.concat(next.stream(), below.stream()).toList()));
  }
}
