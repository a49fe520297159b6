package dev.troupe.mapreduce.registry;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.JobFilesException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.files.FileList;
import dev.troupe.mapreduce.task.files.InputListing;
import dev.troupe.mapreduce.task.files.SplitPlan;
import dev.troupe.mapreduce.task.filter.FolderSkipping;
import dev.troupe.mapreduce.task.packing.PackedFormat;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/**
 * The map tasks of one mapper.
 *
 * @param tasks for each a single split, or several whole files
 * @param packed whether a file was seen to be packed
 */
record InputPlan(InputListing listing, List<List<Split>> tasks, boolean packed) {

  /**
   * What the planner knows of the workers.
   *
   * @param slots 0 if there is none
   * @param anyOld whether one is of fd3f04f6, and neither shares a task among files nor unpacks
   */
  record Workers(int slots, boolean anyOld) {}

  /** Lists the input, and divides it into at most a few more tasks than {@code most}. */
  static CompletionStage<InputPlan> of(JobSpec spec, JobFiles files, Workers workers, int most) {
    return files
        .listing(spec.inputs())
        .thenApply(listing -> listing.checked(spec.parameters()))
        .thenCompose(
            listing -> FolderSkipping.apply(spec, listing, bytes -> orNone(files.read(bytes))))
        .thenCompose(
            listing -> {
              boolean share = FileList.isAllowed(spec) && files.knowsLists() && !workers.anyOld();
              SplitPlan plan =
                  new SplitPlan(spec, listing.files(), Math.max(1, workers.slots()), share);
              return plan.packed(
                      path -> orNone(files.head(path, PackedFormat.HEAD)), workers.anyOld())
                  .thenApply(
                      packed ->
                          new InputPlan(listing, plan.tasks(packed, most), !packed.isEmpty()));
            });
  }

  /** A file that cannot be read, such as one with a lost chunk, is left to its task. */
  private static CompletionStage<byte[]> orNone(CompletionStage<byte[]> read) {
    return read.exceptionallyCompose(
        failure -> {
          if (JobFilesException.isLasting(failure)) {
            return completedFuture(new byte[0]);
          }
          throw failure instanceof CompletionException wrapped
              ? wrapped
              : new CompletionException(failure);
        });
  }
}
