package dev.troupe.mapreduce.registry;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.files.InputNotes;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Looks at a job's output before its input is listed, and keeps what its commit has to know. */
final class OutputPlan {

  private OutputPlan() {}

  /**
   * The whole plan.
   *
   * @param rest plans the tasks, if the job has anything to do
   */
  static CompletionStage<JobPlan> of(
      String job, JobSpec spec, JobFiles files, Function<JobSpec, CompletionStage<JobPlan>> rest) {
    TableWrite write = TableWrite.of(job, spec);
    TableCommit commit = new TableCommit(files, write);
    if (write.isNewFolder()) {
      return commit.checkFree().thenCompose(free -> rest.apply(spec));
    }
    return commit.kept().thenApply(write::with).thenCompose(kept -> begin(kept, files, rest));
  }

  private static CompletionStage<JobPlan> begin(
      TableWrite write, JobFiles files, Function<JobSpec, CompletionStage<JobPlan>> rest) {
    JobSpec spec = write.writer().orElseThrow();
    return new TableCommit(files, write)
        .begin()
        .thenCompose(
            begun ->
                (begun.isRepeat() ? completedStage(withoutInput(spec)) : rest.apply(spec))
                    .thenCompose(plan -> withState(plan, begun, write.folder(), files)));
  }

  private static JobPlan withoutInput(JobSpec spec) {
    List<Integer> tasks = Collections.nCopies(MapperInputs.of(spec).size(), 0);
    return new JobPlan(InputNotes.notedAsRepeat(MapperInputs.planned(spec, tasks)), List.of(), "");
  }

  private static CompletionStage<JobPlan> withState(
      JobPlan plan, TableCommit.Begun begun, String folder, JobFiles files) {
    if (!plan.refusal().isEmpty()) {
      return completedStage(plan);
    }
    String path = folder + "/" + begun.name();
    JobSpec spec = plan.spec().withParameter(TableCommit.BEGUN, path);
    return files
        .write(path, begun.bytes())
        .thenApply(written -> new JobPlan(spec, plan.splits(), ""));
  }
}
