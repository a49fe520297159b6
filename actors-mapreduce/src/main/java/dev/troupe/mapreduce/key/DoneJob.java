package dev.troupe.mapreduce.key;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.commit.TableCommitter;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.commit.WriteMode;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.logged.LogSource;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * A job with a key that the registry remembers as done.
 *
 * @param input its {@link InputDigest}, if that was recorded
 */
public record DoneJob(JobStatus status, OptionalLong input) {
  /** The parameter with the inputs of work that is only asked for, with a NUL between them. */
  public static final String INPUTS = "job.key.inputs";

  /** Whether its result stands for this run. Fails like {@link EarlierRun#isRepeatedBy}. */
  public CompletionStage<Boolean> standsFor(JobFiles files, TableWrite run) {
    // A question does not tell which kind of table the job's own code writes.
    return LogSource.of(files)
        .exists(run.table() + "/_delta_log")
        .thenCompose(
            logged -> {
              TableWrite write = run.with(Map.of(OutputKinds.KIND, logged ? "delta" : "text"));
              return TableCommitter.of(write)
                  .earlier(files, write)
                  .thenCompose(
                      earlier ->
                          earlier.equals(EarlierRun.NONE)
                                  && !logged
                                  && write.mode() == WriteMode.FAIL
                              ? inNewFolder(files)
                              : completedStage(earlier))
                  .thenApply(earlier -> earlier.isRepeatedBy(write));
            });
  }

  /**
   * Such an output has no records. If all its files are younger than the job, they are another's.
   */
  private CompletionStage<EarlierRun> inNewFolder(JobFiles files) {
    return files
        .exists(status.outputFolder())
        .thenCompose(
            there ->
                there
                    ? files
                        .listing(List.of(status.outputFolder()))
                        .thenApply(
                            found ->
                                found.files().isEmpty()
                                        || found.files().stream()
                                            .anyMatch(
                                                file ->
                                                    file.modifiedMillis() <= status.endedMillis())
                                    ? new EarlierRun(EarlierRun.State.PRESENT, input)
                                    : EarlierRun.NONE)
                    : completedStage(EarlierRun.NONE));
  }
}
