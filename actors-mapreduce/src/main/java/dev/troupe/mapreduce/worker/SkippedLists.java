package dev.troupe.mapreduce.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.storage.LocalDisk;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.skipped.SkippedRecords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Saves what an attempt knows of bad records in the file system. The next attempt may run on
 * another worker, so the fault at a record waits there too.
 */
record SkippedLists(AttemptId id, JobFiles files, LocalDisk disk) {

  private static final int MAX_CAUSE_BYTES = 2_000;

  private String causeOf(long record) {
    return "%s/causes/%s-%s".formatted(JobPaths.folder(id.job()), id.task(), record);
  }

  /** Passes a failure on, after it has noted the fault at a record. */
  <T> CompletionStage<T> noting(JobSpec job, Path taskFolder, CompletionStage<T> attempt) {
    if (!job.skipBadRecords()) {
      return attempt;
    }
    return attempt.exceptionallyCompose(
        failure -> {
          Fault fault = AttemptWork.fault(failure);
          if (fault.record() < 0) {
            return failedFuture(failure);
          }
          return disk.get(
                  () -> Files.write(taskFolder.resolve("cause"), fault.text().getBytes(UTF_8)))
              .thenCompose(file -> files.save(file, causeOf(fault.record()), bytes -> {}))
              .handle((saved, unsaved) -> failure)
              .thenCompose(same -> failedFuture(same));
        });
  }

  /** The job with the faults that earlier attempts have noted at these records. */
  CompletionStage<JobSpec> withCauses(JobSpec job, List<Long> skip) {
    Map<Long, String> causes = new TreeMap<>();
    CompletionStage<?> read = completedFuture(job);
    for (long record : skip) {
      read =
          read.thenCompose(before -> files.head(causeOf(record), MAX_CAUSE_BYTES))
              .handle(
                  (text, unnoted) ->
                      text == null ? null : causes.put(record, new String(text, UTF_8)));
    }
    return read.thenApply(all -> SkippedRecords.withCauses(job, causes));
  }

  /** Saves the attempt's list if it has one, and adds the counter that names its folder. */
  CompletionStage<SortedMap<String, Long>> keep(
      JobSpec job, Path taskFolder, SortedMap<String, Long> counters) {
    Long skipped = counters.get(Counters.SKIPPED_RECORDS);
    if (!job.skipBadRecords() || skipped == null) {
      return completedFuture(counters);
    }
    String folder = JobPaths.skipped(id.job());
    SortedMap<String, Long> all = new TreeMap<>(counters);
    all.put(SkippedRecords.KEPT_IN + folder, skipped);
    Path list = SkippedRecords.fileIn(taskFolder);
    return disk.get(() -> Files.isRegularFile(list))
        .thenCompose(
            exists ->
                exists // a job may have a counter of that name itself
                    ? files
                        .chargeTo(job.outputFolder(), folder)
                        .thenCompose(
                            done ->
                                files.save(list, folder + "/" + id.task() + ".json", bytes -> {}))
                        .thenApply(done -> all)
                    : completedFuture(counters));
  }
}
