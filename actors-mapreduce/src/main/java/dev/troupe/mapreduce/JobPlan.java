package dev.troupe.mapreduce;

import dev.troupe.mapreduce.MapReduceSettings.Limits;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.input.Inputs;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Looks a job over before anything of it runs.
 *
 * @param splits one for each map task
 * @param refusal why the job is not run; empty if it is
 */
record JobPlan(List<Split> splits, String refusal) {

  private static final String ID = "[A-Za-z0-9_.-]{1,80}";

  /** Letters of all paths: each task is told the whole job, in one message. */
  private static final int MOST_INPUT_NAMES = 500_000;

  /** A job's id is the name of folders. */
  static boolean isId(String job) {
    return job.matches(ID) && !job.startsWith(".");
  }

  /** Fails only if the file system does not answer. */
  static CompletionStage<JobPlan> of(String job, JobSpec spec, JobFiles files, Limits limits) {
    Optional<String> mistake = mistake(job, spec, limits);
    if (mistake.isPresent()) {
      return refused(mistake.get());
    }
    return files
        .exists(spec.outputFolder())
        .thenCompose(
            there ->
                there
                    ? refused("the output folder " + spec.outputFolder() + " exists already")
                    : jar(spec, files)
                        .thenCompose(has -> has ? splits(spec, files, limits) : noJar(spec)));
  }

  private static Optional<String> mistake(String job, JobSpec spec, Limits limits) {
    if (!isId(job)) {
      return Optional.of("a job's id has 1 to 80 letters, digits, '-', '_' and '.': " + job);
    }
    if (spec.inputs().isEmpty()) {
      return Optional.of("the job has no input");
    }
    if (spec.inputs().stream().mapToInt(String::length).sum() > MOST_INPUT_NAMES) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "the job names %,d inputs one by one: name their folder instead",
              spec.inputs().size()));
    }
    if (!spec.outputFolder().startsWith("/") || spec.outputFolder().endsWith("/")) {
      return Optional.of("the output must be the path of a folder, not " + spec.outputFolder());
    }
    if (spec.reducers() < 0 || spec.reducers() > limits.reduceTasks()) {
      return Optional.of(
          "a job has 0 to %s reduce tasks (troupe.mapreduce.reduce-tasks), not %s"
              .formatted(limits.reduceTasks(), spec.reducers()));
    }
    return Optional.empty();
  }

  private static CompletionStage<Boolean> jar(JobSpec spec, JobFiles files) {
    return spec.jar().map(files::exists).orElse(CompletableFuture.completedFuture(true));
  }

  private static CompletionStage<JobPlan> noJar(JobSpec spec) {
    return refused("the job's classes are not there: " + spec.jar().orElseThrow());
  }

  private static CompletionStage<JobPlan> splits(JobSpec spec, JobFiles files, Limits limits) {
    return files
        .inputs(spec.inputs())
        .thenApply(
            found -> {
              List<Split> splits =
                  found.stream()
                      .flatMap(
                          file ->
                              Inputs.splits(spec, file.path(), file.length(), file.chunkBytes())
                                  .stream())
                      .limit(limits.mapTasks() + 1L)
                      .toList();
              return splits.size() <= limits.mapTasks()
                  ? new JobPlan(splits, "")
                  : new JobPlan(
                      List.of(),
                      "the input makes more than %s map tasks (troupe.mapreduce.map-tasks): take larger splits"
                          .formatted(limits.mapTasks()));
            });
  }

  private static CompletionStage<JobPlan> refused(String why) {
    return CompletableFuture.completedFuture(new JobPlan(List.of(), why));
  }
}
