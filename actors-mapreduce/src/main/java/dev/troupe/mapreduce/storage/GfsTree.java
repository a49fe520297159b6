package dev.troupe.mapreduce.storage;

import dev.troupe.gfs.FileKind;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.GfsException;
import dev.troupe.gfs.Refusal;
import dev.troupe.mapreduce.commit.CommitWatch;
import dev.troupe.mapreduce.task.files.FileTree;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The names in GFS. The length of a file of records is only that of its full chunks. */
public final class GfsTree implements FileTree {

  private final Gfs gfs;

  public GfsTree(Gfs gfs) {
    this.gfs = gfs;
  }

  /** Watches these paths and patterns. What is wrong with one is left to whoever lists it. */
  public static CommitWatch watch(Gfs gfs, List<String> inputs) {
    return new CommitWatch(
        inputs,
        path ->
            gfs.stat(path)
                .thenApply(file -> file.kind() == FileKind.FOLDER ? file.modifiedMillis() : 0)
                .exceptionally(
                    failure -> {
                      if (failure.getCause() instanceof GfsException refused
                          && (isAbsent(refused.why(), path)
                              || refused.why() == Refusal.BAD_REQUEST)) {
                        return -1L;
                      }
                      throw new CompletionException(failure.getCause());
                    }));
  }

  @Override
  public CompletionStage<Optional<Entry>> stat(String path) {
    return gfs.stat(path)
        .thenApply(file -> Optional.of(entry(file)))
        .exceptionally(
            failure -> {
              Throwable cause = failure.getCause();
              if (cause instanceof GfsException refused && isAbsent(refused.why(), path)) {
                return Optional.empty();
              }
              throw new CompletionException(cause);
            });
  }

  /** A pattern may be no valid path at all, for example with a long list in braces. */
  private static boolean isAbsent(Refusal why, String path) {
    return why == Refusal.NOT_FOUND
        || why == Refusal.NOT_A_FOLDER
        || (why == Refusal.BAD_REQUEST && path.contains("{"));
  }

  @Override
  public CompletionStage<List<Entry>> list(String path) {
    return gfs.list(path).thenApply(files -> files.stream().map(GfsTree::entry).toList());
  }

  /** The file or folder as a walk sees it. */
  public static Entry entry(FileStatus file) {
    Kind kind =
        switch (file.kind()) {
          case FOLDER -> Kind.FOLDER;
          case PLAIN -> Kind.PLAIN;
          case RECORDS -> Kind.RECORDS;
        };
    return new Entry(
        file.path(), kind, file.length(), file.chunkSize(), file.fileId(), file.modifiedMillis());
  }
}
