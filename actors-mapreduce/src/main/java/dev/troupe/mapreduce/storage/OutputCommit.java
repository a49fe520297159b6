package dev.troupe.mapreduce.storage;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.commit.EmptyInputs;
import dev.troupe.mapreduce.commit.TableCommit;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.check.AbsentField;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.InputNotes;
import dev.troupe.mapreduce.task.output.EmptyParts;
import dev.troupe.mapreduce.task.output.FolderWriter;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.apache.pekko.Done;

/**
 * Brings what tasks have written to the job's output. Each step may be repeated after a crash.
 *
 * <p>A task that writes folders by a column has many files. One rename commits them all, so the
 * files of two attempts never mix. They go to their folders when all tasks are done.
 */
public record OutputCommit(JobFiles files, String job, JobSpec spec) {

  private boolean hasFolders() {
    return !TableParameters.folders(spec).isEmpty();
  }

  private String committed() {
    return JobPaths.folder(job) + "/committed";
  }

  /** Has the first part if that is empty. It becomes the output if all others are, too. */
  private String withoutRows() {
    return JobPaths.folder(job) + "/without-rows";
  }

  private String partName(TaskId task) {
    String part = JobPaths.part(job, spec, task);
    return part.substring(part.lastIndexOf('/'));
  }

  /** Saves an attempt's local output as its draft. */
  public CompletionStage<Done> saveDraft(
      AttemptId attempt, Path output, LocalDisk disk, LongConsumer progress) {
    String draft = JobPaths.draft(attempt);
    if (!hasFolders()) {
      return files.save(output, draft, progress);
    }
    String name = partName(attempt.task());
    return files
        .makeFolder(draft)
        .thenCompose(made -> disk.get(() -> FolderWriter.filesIn(output)))
        .thenCompose(
            local ->
                forEach(
                    List.copyOf(local.keySet()),
                    folder ->
                        files.save(local.get(folder), draft + "/" + folder + name, progress)));
  }

  /** Makes an attempt's draft its task's output. */
  public CompletionStage<Done> commitTask(AttemptId attempt, Map<String, Long> counters) {
    if (EmptyParts.areAll(spec, counters)) {
      return attempt.task().number() == 0 && EmptyParts.keepOne(spec)
          ? files.move(JobPaths.draft(attempt), withoutRows() + partName(attempt.task()), true)
          : CompletableFuture.completedStage(Done.getInstance());
    } else if (!hasFolders()) {
      return files.move(JobPaths.draft(attempt), JobPaths.part(job, spec, attempt.task()), true);
    }
    String folder = committed() + "/" + attempt.task();
    return files
        .makeFolder(JobPaths.output(job))
        .thenCompose(made -> files.exists(folder))
        .thenCompose(
            there ->
                there
                    ? CompletableFuture.completedStage(Done.getInstance())
                    : files.move(JobPaths.draft(attempt), folder, false));
  }

  /** Makes the output appear, whole and at once, and returns the commit's notes. */
  public CompletionStage<Map<String, Long>> commitJob(Map<String, Long> counters) {
    Optional<String> refusal = AbsentField.refusal(spec.parameters(), counters);
    return refusal.isPresent()
        ? CompletableFuture.failedStage(new JobFilesException(true, refusal.get(), null))
        : commit(counters, folder -> gather(counters, folder));
  }

  /** Commits a job that has had no task. */
  public CompletionStage<Map<String, Long>> commitNothing() {
    return commit(Map.of(), files::makeFolder);
  }

  /**
   * For an existing table, the parts first go to a folder that no late commit of a task reaches. It
   * is gone once the receipt is there, so the two are looked for in that order.
   *
   * @param gather makes a folder with all parts appear
   */
  private CompletionStage<Map<String, Long>> commit(
      Map<String, Long> counters, Function<String, CompletionStage<Done>> gather) {
    TableWrite write = TableWrite.of(job, spec);
    if (write.isNewFolder() || !spec.parameters().containsKey(TableCommit.BEGUN)) {
      return gather.apply(spec.outputFolder()).thenApply(done -> Map.of());
    }
    String staged = JobPaths.folder(job) + "/staged";
    String begun = spec.parameters().get(TableCommit.BEGUN);
    Map<String, String> told =
        new EmptyInputs()
            .add(spec.inputs(), input -> false, InputNotes.counters(spec, new TreeMap<>(counters)))
            .forCommit(spec.parameters(), counters);
    return files
        .exists(staged)
        .thenCompose(
            there -> there ? CompletableFuture.completedStage(true) : files.exists(write.receipt()))
        .thenCompose(
            gathered ->
                gathered
                    ? CompletableFuture.completedStage(Done.getInstance())
                    : gather.apply(staged))
        .thenCompose(ready -> new TableCommit(files, write.with(told)).commit(begun, staged));
  }

  private CompletionStage<Done> gather(Map<String, Long> counters, String to) {
    if (EmptyParts.areAll(spec, counters) && !EmptyParts.keepOne(spec)) {
      return files.makeFolder(to);
    } else if (EmptyParts.areAll(spec, counters)) {
      // A stored job may have its empty parts in the usual folder.
      return files
          .exists(JobPaths.output(job))
          .thenCompose(usual -> usual ? moveOutput(to) : files.move(withoutRows(), to, false));
    } else if (!hasFolders()) {
      return moveOutput(to);
    }
    return files
        .inputs(List.of(committed()))
        .thenCompose(all -> forEach(all, file -> moveToItsFolder(file.path())))
        .thenCompose(moved -> moveOutput(to));
  }

  private CompletionStage<Done> moveToItsFolder(String path) {
    return files.move(
        path,
        JobPaths.output(job) + path.substring(path.indexOf('/', committed().length() + 1)),
        true);
  }

  private CompletionStage<Done> moveOutput(String to) {
    return files.move(JobPaths.output(job), to, false);
  }

  private static <T> CompletionStage<Done> forEach(
      List<T> all, Function<T, CompletionStage<Done>> step) {
    return Batches.flatMap(all, one -> step.apply(one).thenApply(done -> List.<Done>of()))
        .thenApply(none -> Done.getInstance());
  }
}
