package dev.troupe.mapreduce.commit;

import static dev.troupe.mapreduce.storage.JobFilesException.orIfLasting;

import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.storage.JobPaths;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.PathPattern;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Notices commits to the tables that some paths and patterns reach into. A listing takes many
 * requests, so a commit may come between two of them. But a commit raises the time of each folder
 * that it changes and of all above it, so it is enough to compare those of the topmost folders.
 *
 * @param timeOf of a path; a constant for one that is missing
 */
public record CommitWatch(List<String> inputs, Function<String, CompletionStage<Long>> timeOf) {

  /** After so many looks the table changes faster than it can be listed. */
  public static final int MAX_LOOKS = 30;

  /** Of more paths, their folders are watched. */
  private static final int MAX_PATHS = 16;

  /** An input that makes no sense is left to whoever lists it. */
  public static CommitWatch of(JobFiles files, List<String> inputs) {
    return new CommitWatch(
        inputs,
        path -> orIfLasting(files.version(path).thenApply(FolderVersion::modifiedMillis), 0L));
  }

  /** Two results differ if a commit has come between them. */
  public CompletionStage<List<Long>> times() {
    // No commit reaches the output of a chain's step.
    List<String> topmost =
        inputs.stream()
            .filter(input -> !input.startsWith(JobPaths.ROOT + "/"))
            .map(this::topmost)
            .distinct()
            .toList();
    return Batches.map(topmost, timeOf);
  }

  private String topmost(String input) {
    if (!PathPattern.isPattern(input) && inputs.size() <= MAX_PATHS) {
      return input;
    }
    String literal = input.split("[*?\\[{]", 2)[0];
    return literal.substring(0, Math.max(0, literal.lastIndexOf('/'))).replaceFirst("^$", "/");
  }

  /** Repeats a check until no commit has come while it lasted. */
  public <T> CompletionStage<T> atOneMoment(Supplier<CompletionStage<T>> check) {
    return times().thenCompose(before -> check(check, before, MAX_LOOKS));
  }

  private <T> CompletionStage<T> check(
      Supplier<CompletionStage<T>> check, List<Long> before, int left) {
    if (left == 0) {
      throw tooFast();
    }
    CompletionStage<T> result = check.get();
    // A check also fails if a commit takes a folder away under it.
    return result
        .handle((value, failure) -> before)
        .thenCompose(ended -> times())
        .thenCompose(after -> after.equals(before) ? result : check(check, after, left - 1));
  }

  public JobFilesException tooFast() {
    return new JobFilesException(
        false, inputs.get(0) + " changes faster than it can be listed; name a part of it", null);
  }
}
