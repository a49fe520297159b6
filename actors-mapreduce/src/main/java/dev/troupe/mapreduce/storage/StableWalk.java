package dev.troupe.mapreduce.storage;

import dev.troupe.mapreduce.JobFilesException;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.apache.pekko.annotation.InternalApi;

/**
 * Lists a tree as it was at one moment, as far as the commits of tables go. A listing takes many
 * requests, so a commit may come between two of them. But a commit raises the time of each folder
 * that it changes, and of all above it. So the topmost folders are asked for again at the end, and
 * the walk is repeated if one has changed.
 */
@InternalApi
public final class StableWalk implements FileTree {

  private static final int MOST_WALKS = 30;
  private static final long ABSENT = -1;

  private final FileTree tree;

  /** The first time that was seen of each folder that was asked for by name. */
  private final Map<String, Long> seen = new ConcurrentHashMap<>();

  private final Set<String> listed = ConcurrentHashMap.newKeySet();

  private StableWalk(FileTree tree) {
    this.tree = tree;
  }

  /** The walk must ask for each of its topmost folders before it lists it. */
  public static <T> CompletionStage<T> of(
      FileTree tree, Function<FileTree, CompletionStage<T>> walk) {
    return of(tree, walk, MOST_WALKS);
  }

  private static <T> CompletionStage<T> of(
      FileTree tree, Function<FileTree, CompletionStage<T>> walk, int left) {
    if (left == 0) {
      return CompletableFuture.failedStage(
          new JobFilesException(false, "the table changes faster than it can be listed", null));
    }
    StableWalk watched = new StableWalk(tree);
    CompletionStage<T> result = walk.apply(watched);
    // A walk also fails if a commit takes a folder away under it.
    return result
        .handle((value, failure) -> watched)
        .thenCompose(StableWalk::changes)
        .thenCompose(changes -> changes.isEmpty() ? result : of(tree, walk, left - 1));
  }

  @Override
  public CompletionStage<Optional<Entry>> stat(String path) {
    return tree.stat(path)
        .thenApply(
            entry -> {
              if (entry.map(Entry::isFolder).orElse(true)) {
                seen.putIfAbsent(entry.map(Entry::path).orElse(path), timeOf(entry));
              }
              return entry;
            });
  }

  @Override
  public CompletionStage<List<Entry>> list(String path) {
    listed.add(path);
    return tree.list(path);
  }

  private static long timeOf(Optional<Entry> entry) {
    return entry.map(Entry::modifiedMillis).orElse(ABSENT);
  }

  private CompletionStage<List<String>> changes() {
    List<String> topmost =
        seen.keySet().stream()
            .filter(path -> listed.contains(path) || seen.get(path) == ABSENT)
            .filter(path -> !isBelowListed(path))
            .sorted()
            .toList();
    return Batches.flatMap(
        topmost,
        path ->
            tree.stat(path)
                .thenApply(now -> timeOf(now) == seen.get(path) ? List.of() : List.of(path)));
  }

  private boolean isBelowListed(String path) {
    for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
      if (listed.contains(path.substring(0, end)) && seen.containsKey(path.substring(0, end))) {
        return true;
      }
    }
    return false;
  }
}
