package dev.troupe.mapreduce.task.files;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.input.csv.CsvCutFinder;
import dev.troupe.mapreduce.task.input.csv.CsvCuts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Reads through a job's large files of CSV, one after the other, to find where rows begin. */
final class CsvDivision {

  private static final int TOP = 1 << 20;
  private static final int BLOCK = 4 << 20;

  /** Each task is told all cuts. */
  private static final int MAX_CUTS = 1_000;

  private final JobSpec job;
  private final long splitBytes;
  private final Function<Split, CompletionStage<byte[]>> read;
  private final List<CsvCuts> found = new ArrayList<>();
  private long bytesLeft;

  CsvDivision(JobSpec job, long splitBytes, Function<Split, CompletionStage<byte[]>> read) {
    this.job = job;
    this.splitBytes = splitBytes;
    this.read = read;
    bytesLeft = Math.min(Inputs.scanBytes(job), MAX_CUTS * splitBytes);
  }

  /** The cuts of those files that have any. */
  CompletionStage<List<CsvCuts>> of(List<Split> files) {
    CompletionStage<Void> all = completedFuture(null);
    for (Split file : files) {
      all = all.thenCompose(before -> bytesLeft > 0 ? divide(file) : completedFuture(null));
    }
    return all.thenApply(done -> found);
  }

  private CompletionStage<Void> divide(Split file) {
    return read(file, 0, TOP)
        .thenCompose(
            top ->
                CsvCutFinder.of(job, file, top, splitBytes)
                    .map(finder -> scan(file, finder).thenRun(() -> keep(finder.cuts())))
                    .orElse(completedFuture(null)));
  }

  /** A few blocks are read at once, and taken in their order. */
  private CompletionStage<Void> scan(Split file, CsvCutFinder finder) {
    if (finder.isDone() || bytesLeft <= 0) {
      return completedFuture(null);
    }
    long from = finder.position();
    long to = Math.min(file.fileLength(), from + 4L * BLOCK);
    CompletionStage<Void> taken = completedFuture(null);
    for (long at = from; at < to; at += BLOCK) {
      long start = at;
      taken =
          taken.thenAcceptBoth(
              read(file, start, BLOCK),
              (before, bytes) -> finder.take(finder.position() == start ? bytes : new byte[0]));
    }
    return taken.thenCompose(
        done -> finder.position() == to ? scan(file, finder) : completedFuture(null));
  }

  private CompletionStage<byte[]> read(Split file, long from, int max) {
    long to = Math.min(file.fileLength(), from + max);
    bytesLeft -= to - from;
    return read.apply(new Split(file.path(), from, to, file.fileLength(), file.fileId()));
  }

  private void keep(CsvCuts cuts) {
    if (!cuts.cuts().isEmpty()) {
      found.add(cuts);
    }
  }
}
