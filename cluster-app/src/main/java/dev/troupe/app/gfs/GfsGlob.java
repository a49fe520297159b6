package dev.troupe.app.gfs;

import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.GfsTree;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.FileWalk;
import dev.troupe.mapreduce.task.files.PathPattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Finds what a pattern stands for, as shells do. */
public final class GfsGlob {

  private final Gfs gfs;
  private final Map<String, Long> matchedIds = new ConcurrentHashMap<>();
  private final Set<String> matchedFolders = ConcurrentHashMap.newKeySet();

  /** Looks into this file system. */
  public GfsGlob(Gfs gfs) {
    this.gfs = gfs;
  }

  /**
   * All paths that match, sorted; the text itself if it is no pattern, or is the name of something.
   *
   * @throws GfsException if nothing matches a pattern
   */
  public List<String> expand(String text) {
    if (!PathPattern.isPattern(text)
        || GfsConnection.await(new GfsTree(gfs).stat(text)).isPresent()) {
      return List.of(text);
    }
    List<String> found = matches(text);
    if (found.isEmpty()) {
      throw new GfsException(Refusal.NOT_FOUND, text, "nothing matches");
    }
    return found;
  }

  /** The file at a path; or the one that a pattern has found there, if a job has replaced it. */
  public FileStatus asMatched(String path) {
    long id = matchedIds.getOrDefault(path, 0L);
    return id == 0
        ? GfsConnection.await(gfs.stat(path))
        : stat(path).orElseGet(() -> GfsConnection.await(gfs.statById(path, id)));
  }

  boolean isMatchedFile(String path) {
    return matchedIds.containsKey(path) && !matchedFolders.contains(path);
  }

  private List<String> matches(String pattern) {
    FileWalk walk = FileWalk.asShell(new GfsTree(gfs));
    try {
      List<FileTree.Entry> found = GfsConnection.await(walk.matches(pattern));
      found.forEach(entry -> matchedIds.put(entry.path(), entry.fileId()));
      found.stream()
          .filter(entry -> entry.kind() == FileTree.Kind.FOLDER)
          .forEach(entry -> matchedFolders.add(entry.path()));
      return found.stream().map(FileTree.Entry::path).toList();
    } catch (InvalidJobException e) {
      throw new GfsException(Refusal.BAD_REQUEST, pattern, e.getMessage());
    }
  }

  /**
   * The same.
   *
   * @param none whether nothing may match, and a path may be of nothing
   */
  public List<String> expandOr(String text, boolean none) {
    try {
      List<String> found = expand(text);
      // The matches of a pattern were just seen.
      return none && found.equals(List.of(text)) && stat(text).isEmpty() ? List.of() : found;
    } catch (GfsException e) {
      if (none && e.why() == Refusal.NOT_FOUND) {
        return List.of();
      }
      throw e;
    }
  }

  /** A file or folder, if it is there. */
  public Optional<FileStatus> stat(String path) {
    return GfsConnection.await(find(path));
  }

  /** As {@link #stat}, without waiting. */
  public CompletionStage<Optional<FileStatus>> find(String path) {
    return gfs.stat(path)
        .thenApply(Optional::of)
        .exceptionallyCompose(
            failure ->
                GfsConnection.unwrapped(new CompletionException(failure)) instanceof GfsException e
                        && (e.why() == Refusal.NOT_FOUND || e.why() == Refusal.NOT_A_FOLDER)
                    ? CompletableFuture.completedStage(Optional.empty())
                    : CompletableFuture.failedStage(failure));
  }

  /** The last part of a path. */
  public static String name(FileStatus file) {
    return file.path().substring(file.path().lastIndexOf('/') + 1);
  }

  /** The regular expression that means the same. */
  public static Pattern pattern(String glob) {
    return PathPattern.regex(glob);
  }
}
