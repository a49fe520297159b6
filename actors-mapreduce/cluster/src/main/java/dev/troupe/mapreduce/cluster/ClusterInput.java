package dev.troupe.mapreduce.cluster;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.check.InputCheck;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.logged.LoggedInput;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Runs an {@link InputCheck} on the cluster's files. */
record ClusterInput(JobFiles files) implements InputCheck.Source {

  void check(String input, Optional<Class<?>> row, Map<String, String> parameters) {
    LoggedInput listing;
    try {
      listing =
          LoggedInput.listed(LogSource.of(files), List.of(input), parameters)
              .toCompletableFuture()
              .join();
    } catch (CompletionException e) {
      if (JobFilesException.isLasting(e) || e.getCause() instanceof InvalidJobException) {
        throw new InvalidJobException(JobFilesException.text(e), e);
      }
      return; // the planner asks again
    }
    InputCheck.check(listing, row, parameters, this);
  }

  @Override
  public byte[] head(JobSpec job, Split split) {
    return files.head(job, split).toCompletableFuture().join();
  }

  @Override
  public void copy(JobSpec job, Split split, byte[] head, Path to) {
    files.fetch(job, split, head, to, bytes -> {}).toCompletableFuture().join();
  }
}
