package dev.troupe.mapreduce;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.gfs.FileChunk;
import dev.troupe.gfs.merge.FolderMerge;
import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.files.FileTree;
import dev.troupe.mapreduce.task.files.FileWalk;
import dev.troupe.mapreduce.task.files.InputListing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The file system that all simulated nodes share, in memory. Each call is a step of its own: it is
 * done as a whole, or fails and has changed nothing.
 */
final class FileStore implements FileTree {

  /** The store has no empty folders, so an empty hidden file stands for one. */
  static final String FOLDER_MARK = "/.folder";

  private final TreeMap<String, byte[]> files = new TreeMap<>();
  private final Map<String, Long> writtenMillis = new HashMap<>();
  private final Map<String, Long> folderTimes = new HashMap<>();

  /** GFS finds these by their ids; here their names never come again. */
  private final Map<String, byte[]> replaced = new HashMap<>();

  private final LongSupplier wallMillis;
  private final List<String> nodes;
  private final int chunkBytes;
  private Consumer<String> watch = path -> {};
  private Consumer<FolderMerge> merged = merge -> {};
  private boolean knowsPlaces = true;

  /**
   * @param nodes hold one chunk after the other
   */
  FileStore(List<String> nodes, int chunkBytes, LongSupplier wallMillis) {
    this.wallMillis = wallMillis;
    this.nodes = nodes;
    this.chunkBytes = chunkBytes;
  }

  /**
   * @param listener is told the path of each file or folder that has come, has changed or is gone
   */
  void watch(Consumer<String> listener) {
    watch = listener;
  }

  /** A merge is told to this listener alone. */
  void watchMerges(Consumer<FolderMerge> listener) {
    merged = listener;
  }

  /** A master of GFS that has just taken over does not. */
  void knowsPlaces(boolean knows) {
    knowsPlaces = knows;
  }

  byte[] read(String path) {
    byte[] bytes = files.getOrDefault(path, replaced.get(path));
    if (bytes == null) {
      throw new JobFilesException(true, path + ": there is no such file", null);
    }
    return bytes;
  }

  /** All files in a folder and in those below it, by path. */
  SortedMap<String, byte[]> below(String folder) {
    return files.subMap(folder + "/", folder + "0"); // '0' comes after '/'
  }

  boolean exists(String path) {
    return files.containsKey(path) || !below(path).isEmpty();
  }

  InputListing listing(List<String> paths) {
    try {
      return FileWalk.inputs(this, paths).toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new JobFilesException(true, e.getCause().getMessage(), e.getCause());
    }
  }

  @Override
  public CompletionStage<Optional<Entry>> stat(String path) {
    return completedFuture(exists(path) ? Optional.of(entry(path)) : Optional.empty());
  }

  @Override
  public CompletionStage<List<Entry>> list(String path) {
    return completedFuture(
        below(path).isEmpty()
            ? List.of(entry(path))
            : names(path).stream().map(name -> entry(path + "/" + name)).toList());
  }

  private Entry entry(String path) {
    return below(path).isEmpty()
        ? new Entry(path, Kind.PLAIN, read(path).length, chunkBytes)
        : new Entry(path, Kind.FOLDER, 0, 0);
  }

  List<FileChunk> chunks(String path) {
    int length = read(path).length;
    List<FileChunk> chunks = new ArrayList<>();
    for (int at = 0; at < length; at += chunkBytes) {
      int index = at / chunkBytes;
      List<String> holders = knowsPlaces ? List.of(nodes.get(index % nodes.size())) : List.of();
      chunks.add(new FileChunk(index, at, Math.min(chunkBytes, length - at), holders));
    }
    return chunks;
  }

  List<String> names(String folder) {
    return below(folder).keySet().stream()
        .map(path -> path.substring(folder.length() + 1).replaceAll("/.*", ""))
        .distinct()
        .toList();
  }

  /** As {@code JobFiles.lastChange}. */
  OptionalLong lastChange(String folder) {
    return below(folder).keySet().stream().mapToLong(writtenMillis::get).max();
  }

  void put(String path, byte[] bytes) {
    files.put(path, bytes);
    writtenMillis.put(path, wallMillis.getAsLong());
    watch.accept(path);
  }

  /** As {@code JobFiles.move}. */
  void move(String from, String to, boolean overwrite) {
    boolean taken = exists(to);
    if (!exists(from) && taken) {
      return; // done before
    }
    if (!exists(from) || (taken && !overwrite)) {
      throw new JobFilesException(true, from + " cannot become " + to, null);
    }
    if (files.containsKey(from)) {
      rename(from, to);
    } else {
      for (String path : List.copyOf(below(from).keySet())) {
        rename(path, to + path.substring(from.length()));
      }
    }
    watch.accept(to);
  }

  FolderVersion version(String folder) {
    if (!exists(folder)) {
      return FolderVersion.ABSENT;
    }
    List<byte[]> all =
        below(folder).entrySet().stream()
            .filter(file -> !file.getKey().endsWith(FOLDER_MARK))
            .map(Map.Entry::getValue)
            .toList();
    return new FolderVersion(
        folderTimes.getOrDefault(folder, 0L),
        all.size(),
        all.stream().mapToLong(bytes -> bytes.length).sum());
  }

  /** As {@code JobFiles.merge}. */
  FolderMerge.Outcome merge(FolderMerge merge) {
    String from = merge.from();
    String to = merge.to();
    if (exists(merge.receipt())) {
      return FolderMerge.Outcome.MERGED;
    } else if (!exists(from)) {
      throw new JobFilesException(true, "there is no " + from, null);
    } else if (!merge.expected().orElse(version(to)).equals(version(to))) {
      return FolderMerge.Outcome.CHANGED;
    }
    List<String> going =
        merge.replaced().stream()
            .flatMap(folder -> below(folder).keySet().stream())
            .filter(
                path ->
                    merge.kept().stream().noneMatch(name -> path.startsWith(to + "/" + name + "/")))
            .toList();
    Map<String, String> coming = new TreeMap<>();
    below(from).keySet().forEach(path -> coming.put(path, to + path.substring(from.length())));
    if (coming.values().stream()
        .anyMatch(
            path ->
                files.containsKey(path) && !going.contains(path) && !path.endsWith(FOLDER_MARK))) {
      return FolderMerge.Outcome.TAKEN;
    }
    going.forEach(path -> replaced.put(path, files.remove(path)));
    coming.forEach(this::rename);
    if (merge.expected().isPresent()) {
      Stream.concat(going.stream(), coming.values().stream()).forEach(this::raiseTimesAbove);
    }
    put(merge.receipt() + FOLDER_MARK, new byte[0]);
    merged.accept(merge);
    return FolderMerge.Outcome.MERGED;
  }

  private void raiseTimesAbove(String path) {
    for (int end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
      folderTimes.merge(path.substring(0, end), 1L, Long::sum);
    }
  }

  private void rename(String from, String to) {
    files.put(to, files.remove(from));
    writtenMillis.put(to, writtenMillis.remove(from));
  }

  void delete(String path) {
    if (exists(path)) {
      below(path).clear();
      files.remove(path);
      watch.accept(path);
    }
  }
}
