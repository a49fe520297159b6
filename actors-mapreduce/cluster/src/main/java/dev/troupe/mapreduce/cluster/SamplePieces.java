package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.check.InputCheck;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** Fetches the pieces of a sample, several at once. They are complete when this is closed. */
final class SamplePieces implements InputCheck.Source, AutoCloseable {

  private static final int AT_ONCE = 8;

  private final JobFiles files;
  private final Map<String, byte[]> heads = new HashMap<>();
  private final Queue<CompletableFuture<?>> copies = new ArrayDeque<>();

  SamplePieces(JobFiles files) {
    this.files = files;
  }

  @Override
  public byte[] head(JobSpec spec, Split piece) {
    return heads.computeIfAbsent(
        piece.path(), path -> files.head(spec, piece).toCompletableFuture().join());
  }

  @Override
  public void copy(JobSpec spec, Split piece, byte[] head, Path to) {
    if (copies.size() == AT_ONCE) {
      copies.remove().join();
    }
    copies.add(files.fetch(spec, piece, head, to, bytes -> {}).toCompletableFuture());
  }

  /** Waits for all copies even if one has failed, so that none writes into a deleted folder. */
  @Override
  public void close() {
    CompletableFuture.allOf(copies.toArray(CompletableFuture<?>[]::new)).join();
  }
}
