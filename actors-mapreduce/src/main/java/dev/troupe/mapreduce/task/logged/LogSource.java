package dev.troupe.mapreduce.task.logged;

import dev.troupe.gfs.GfsException;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileTree.Entry;
import dev.troupe.mapreduce.task.files.InputListing;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The file system from which a table and its log are read. */
public interface LogSource {

  /** The files that these paths stand for, whatever a log says of them. */
  CompletionStage<InputListing> listing(List<String> paths);

  CompletionStage<Boolean> exists(String path);

  /** The files at a path; none if it does not exist. */
  default CompletionStage<List<Entry>> filesAt(String path) {
    return exists(path)
        .thenCompose(
            there ->
                there
                    ? listing(List.of(path)).thenApply(InputListing::files)
                    : CompletableFuture.completedFuture(List.of()));
  }

  /**
   * Whether a path such as {@code /sales@v3} is a file or folder of its own, and so names no
   * version. A user who has only the table may not ask for the names beside it.
   */
  default CompletionStage<Boolean> isOwnName(String path) {
    return exists(path)
        .exceptionallyCompose(
            failure ->
                GfsException.isDenial(failure)
                    ? CompletableFuture.completedStage(false)
                    : CompletableFuture.failedStage(failure));
  }

  /** All bytes of a file that is shorter than 2 GiB. */
  CompletionStage<byte[]> read(Entry file);

  /** A short range of a file. */
  CompletionStage<byte[]> read(Split range);

  /** A folder's path from the root, without links. */
  default String absolute(String folder) {
    return folder;
  }

  /** The result of a stage once it has ended; else what it has failed with. */
  static <T> T await(CompletionStage<T> stage) throws IOException {
    try {
      return stage.toCompletableFuture().join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException disk) {
        throw disk;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  static LogSource of(JobFiles files) {
    return new LogSource() {
      @Override
      public CompletionStage<InputListing> listing(List<String> paths) {
        return files.listing(paths);
      }

      @Override
      public CompletionStage<Boolean> exists(String path) {
        // GFS refuses a path that leads through a file, or is no path at all.
        return files
            .exists(path)
            .exceptionallyCompose(
                failure ->
                    JobFilesException.isLasting(failure) && !GfsException.isDenial(failure)
                        ? CompletableFuture.completedStage(false)
                        : CompletableFuture.failedStage(failure));
      }

      @Override
      public CompletionStage<byte[]> read(Split range) {
        return files.read(range);
      }

      @Override
      public CompletionStage<byte[]> read(Entry file) {
        return files.head(file.range(0, file.length()), Math.toIntExact(file.length()));
      }
    };
  }
}
