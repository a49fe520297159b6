package dev.troupe.app.gfs;

import dev.troupe.app.Parallel;
import dev.troupe.app.gfs.Upload.Step;
import dev.troupe.gfs.FileStatus;
import dev.troupe.gfs.Gfs;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.mapreduce.storage.GfsFailures;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the steps of an {@link Upload} in batches. The small files of a batch are written together,
 * and then published together, so they share their messages and syncs.
 */
public record UploadBatches(GfsConnection connection, WriteOptions options, Progress progress) {

  private static final int MAX_STEPS = 32;
  private static final long MAX_BYTES = 1 << 20;

  /** A step under way, and what finishes it once its batch is written. */
  private record Begun(CompletionStage<?> written, Supplier<CompletionStage<FileStatus>> finish) {}

  /**
   * Returns the new files and folders in the order of the steps. One thread takes them one by one.
   */
  public List<FileStatus> run(List<Step> steps, Parallel parallel) throws IOException {
    boolean many = steps.size() > MAX_STEPS;
    if (many || Upload.size(steps) > MAX_BYTES) {
      connection.useLane();
    }
    List<List<Step>> batches = cut(steps, many && parallel.threads() > 1 ? MAX_STEPS : 1);
    return parallel.map(batches, Upload::size, batch -> write(batch, steps.size())).stream()
        .flatMap(List::stream)
        .toList();
  }

  static List<List<Step>> cut(List<Step> steps, int maxSteps) throws IOException {
    List<List<Step>> batches = new ArrayList<>();
    List<Step> batch = List.of();
    long bytes = 0;
    for (Step step : steps) {
      long size = step.folder() || isSmall(step) ? Upload.size(List.of(step)) : MAX_BYTES;
      if (batch.isEmpty() || batch.size() == maxSteps || bytes + size >= MAX_BYTES) {
        batch = new ArrayList<>();
        batches.add(batch);
        bytes = 0;
      }
      batch.add(step);
      bytes += size;
    }
    return batches;
  }

  private static boolean isSmall(Step step) throws IOException {
    return step.from().filter(Files::isRegularFile).isPresent()
        && Files.size(step.from().get()) <= GfsCalls.SMALL_FILE;
  }

  /** A failure is thrown when the batch's other files are published, so they leave no drafts. */
  private List<FileStatus> write(List<Step> batch, int allSteps) {
    List<Begun> begun = batch.stream().map(this::begin).toList();
    begun.forEach(step -> GfsConnection.awaitEnd(step.written()));
    List<CompletionStage<FileStatus>> finished =
        begun.stream().map(step -> step.finish().get()).toList();
    finished.forEach(GfsConnection::awaitEnd);
    List<FileStatus> files = finished.stream().map(GfsConnection::await).toList();
    files.forEach(file -> progress.addFile(allSteps));
    return files;
  }

  private Begun begin(Step step) {
    try {
      return smallContent(step)
          .map(bytes -> draft(step.to(), bytes))
          .orElseGet(() -> whole(new Upload(connection).run(step, options, progress)));
    } catch (IOException e) {
      return whole(CompletableFuture.failedFuture(e));
    }
  }

  private static Begun whole(CompletionStage<FileStatus> file) {
    return new Begun(file, () -> file);
  }

  private Begun draft(String path, byte[] bytes) {
    Gfs gfs = connection.gfs();
    progress.add(bytes.length);
    CompletionStage<FileStatus> written = gfs.writeDraft(path, bytes, options);
    return new Begun(written, () -> publish(gfs, written, path, bytes, options));
  }

  /** Gives a draft of these bytes its path. */
  public static CompletionStage<FileStatus> publish(
      Gfs gfs,
      CompletionStage<FileStatus> written,
      String path,
      byte[] bytes,
      WriteOptions options) {
    Function<FileStatus, CompletionStage<FileStatus>> publish =
        draft -> gfs.publishDraft(draft, path, options.overwrite());
    // The draft's pack closes while a command is suspended.
    Function<Throwable, CompletionStage<FileStatus>> again =
        failure ->
            GfsFailures.isMissing(failure)
                ? gfs.writeDraft(path, bytes, options).thenCompose(publish)
                : CompletableFuture.failedStage(failure);
    return written.thenCompose(publish).exceptionallyCompose(again);
  }

  /** A file may have more than its size says, as those of /proc do. */
  private static Optional<byte[]> smallContent(Step step) throws IOException {
    if (!isSmall(step)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(step.from().orElseThrow())) {
      return Optional.of(in.readNBytes(GfsCalls.SMALL_FILE + 1))
          .filter(bytes -> bytes.length <= GfsCalls.SMALL_FILE);
    }
  }
}
