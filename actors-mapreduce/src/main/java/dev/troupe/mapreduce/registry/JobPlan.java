package dev.troupe.mapreduce.registry;

import dev.troupe.mapreduce.MapReduceSettings.Limits;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.CommitWatch;
import dev.troupe.mapreduce.commit.RereadInputs;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.storage.PinnedFiles;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.InputNotes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Looks a job over before anything of it runs.
 *
 * @param spec the job as it is journaled, with what the planner has found; null if it is refused
 * @param splits one for each map task
 * @param refusal why the job is not run; empty if it is
 */
public record JobPlan(JobSpec spec, List<Split> splits, String refusal) {

  /** Letters of all paths: each task is told the whole job, in one message. */
  private static final int MAX_INPUT_NAMES = 500_000;

  /** Fails only if the file system does not answer. */
  static CompletionStage<JobPlan> of(
      String job, JobSpec spec, JobFiles files, Limits limits, int slots, boolean mayCut) {
    Optional<String> mistake = mistake(job, spec, limits);
    if (mistake.isPresent()) {
      return refused(mistake.get());
    }
    return OutputPlan.of(
        job,
        spec,
        files,
        fitted ->
            jar(spec, files)
                .thenCompose(
                    has -> has ? splits(job, fitted, files, limits, slots, mayCut) : noJar(spec)));
  }

  private static Optional<String> mistake(String job, JobSpec spec, Limits limits) {
    if (!JobPaths.isId(job)) {
      return Optional.of("a job's id has 1 to 80 letters, digits, '-', '_' and '.': " + job);
    }
    if (spec.inputs().isEmpty()) {
      return Optional.of("the job has no input");
    }
    if (spec.inputs().stream().mapToInt(String::length).sum() > MAX_INPUT_NAMES) {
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

  private static CompletionStage<JobPlan> splits(
      String job, JobSpec spec, JobFiles files, Limits limits, int slots, boolean mayCut) {
    Supplier<CompletionStage<List<InputPlan>>> check =
        () -> inputs(spec, files, limits, slots, mayCut);
    // Each listing shows one moment, but those of several mappers have to show the same.
    return (spec.mapper().equals(MapperInputs.SEVERAL)
            ? CommitWatch.of(files, spec.inputs()).atOneMoment(check)
            : check.get())
        .thenCompose(
            all ->
                InputPlan.withFindings(spec, all, files, JobPaths.folder(job))
                    .thenCompose(whole -> PinnedFiles.pin(whole, files))
                    .thenCompose(pinned -> joined(job, pinned, all, files, limits)))
        .exceptionallyCompose(JobPlan::refusedIfInvalid);
  }

  /** A mistake in the job refuses it; any other failure stays one. */
  static CompletionStage<JobPlan> refusedIfInvalid(Throwable failure) {
    return failure.getCause() instanceof InvalidJobException
            || failure.getCause() instanceof IllegalArgumentException
        ? refused(failure.getCause().getMessage())
        : CompletableFuture.failedStage(failure);
  }

  private static CompletionStage<List<InputPlan>> inputs(
      JobSpec spec, JobFiles files, Limits limits, int slots, boolean mayCut) {
    CompletionStage<List<InputPlan>> inputs = CompletableFuture.completedFuture(List.of());
    for (JobSpec one : MapperInputs.of(spec)) {
      inputs =
          inputs.thenCompose(
              before ->
                  InputPlan.of(one, files, slots, limits.mapTasks(), mayCut)
                      .thenApply(plan -> Stream.concat(before.stream(), Stream.of(plan)).toList()));
    }
    return inputs.thenCompose(all -> RereadInputs.check(files, spec).thenApply(same -> all));
  }

  private static CompletionStage<JobPlan> joined(
      String job, JobSpec spec, List<InputPlan> inputs, JobFiles files, Limits limits) {
    List<List<Split>> tasks = inputs.stream().flatMap(input -> input.tasks().stream()).toList();
    if (tasks.size() > limits.mapTasks()) {
      return refused(
          "the input makes more than %s map tasks (troupe.mapreduce.map-tasks): take larger splits"
              .formatted(limits.mapTasks()));
    }
    FileList list = FileList.of(tasks, JobPaths.folder(job));
    boolean shares = list.bytes().length > 0;
    JobSpec planned =
        InputNotes.noted(
            MapperInputs.planned(spec, inputs.stream().map(input -> input.tasks().size()).toList()),
            inputs.stream().map(InputPlan::listing).toList());
    JobPlan plan = new JobPlan(planned, list.splits(), "");
    return shares
        ? files.write(list.path(), list.bytes()).thenApply(written -> plan)
        : CompletableFuture.completedFuture(plan);
  }

  static CompletionStage<JobPlan> refused(String why) {
    return CompletableFuture.completedFuture(new JobPlan(null, List.of(), why));
  }
}
