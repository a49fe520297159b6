package dev.troupe.mapreduce.commit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.JobFilesException;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.files.Batches;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.annotation.InternalApi;

/**
 * Takes a run through the two steps of its commit, each of which may be repeated after a crash. The
 * stages fail with a {@link JobFilesException}, which lasts if the run is refused.
 */
@InternalApi
public record TableCommit(JobFiles files, TableWrite write) {

  /** The counter of a run that has nothing to do. */
  public static final String REPEATED = "run has taken effect before";

  /** The planner's parameter with the path of a job's {@link Begun}. */
  public static final String BEGUN = "job.output.begun";

  private static final int MOST_STATE_BYTES = 4 << 20;
  private static final int MOST_TRIES = 50;
  private static final int TAG_LENGTH = 12;
  private static final Pattern PART = Pattern.compile("(?s)(.*/part-[mr]-\\d+)((?:\\.\\w+)*)");

  /**
   * The table as a run has found it.
   *
   * @param state empty if the run has taken effect before
   */
  @InternalApi
  public record Begun(Optional<String> state) {

    public boolean isRepeat() {
      return state.isEmpty();
    }

    /** As it is kept in the run's folder. */
    public byte[] bytes() {
      return state.map(text -> "+" + text).orElse("-").getBytes(UTF_8);
    }

    public static Begun of(byte[] bytes) {
      String text = new String(bytes, UTF_8);
      return new Begun(text.startsWith("+") ? Optional.of(text.substring(1)) : Optional.empty());
    }

    /** A name for its file. A planner that has lost its office then overwrites no other state. */
    public String name() {
      return "table-" + TableWrite.digest(state.orElse(""));
    }
  }

  /** Refuses an output that is in the way. */
  public CompletionStage<Done> checkFree() {
    CompletionStage<Done> placed = OutputPlace.check(files, write);
    if (write.mode() != WriteMode.FAIL) {
      return placed;
    }
    return placed
        .thenCompose(good -> files.exists(write.table()))
        .thenApply(
            there -> {
              if (there) {
                throw new JobFilesException(true, exists(write.table()), null);
              }
              return Done.getInstance();
            });
  }

  /** Says that an output is in the way, and what to do. */
  public static String exists(String output) {
    return "the output folder "
        + output
        + " exists already; --mode append, replace-folders or replace-all writes to it";
  }

  /** For a run that makes more than a {@link TableWrite#isNewFolder() new folder}. */
  public CompletionStage<Begun> begin() {
    return refusing(
        OutputPlace.check(files, write)
            .thenCompose(good -> Unconfirmed.isRecorded(files, write))
            .thenCompose(
                repeat ->
                    repeat
                        ? completedStage(Optional.<String>empty())
                        : TableCommitter.of(write).begin(files, write))
            .thenApply(Begun::new)
            .thenApply(this::ifSmall));
  }

  private Begun ifSmall(Begun begun) {
    if (begun.bytes().length >= MOST_STATE_BYTES) {
      throw new InvalidJobException(
          write.table() + " has too many folders for one run to replace; name a part of it");
    }
    return begun;
  }

  /** Reads what {@link #begin} has found from its file. */
  public CompletionStage<Begun> begun(String path) {
    return files.head(path, MOST_STATE_BYTES).thenApply(Begun::of);
  }

  /**
   * Brings the output into the table.
   *
   * @param begun the path of the file with what {@link #begin} has found
   * @param staged a folder that nothing is written to any more
   */
  public CompletionStage<Done> commit(String begun, String staged) {
    return refusing(
            files
                .exists(write.receipt())
                .thenCompose(done -> done ? completedStage(true) : commitAnew(begun, staged)))
        .exceptionallyCompose(this::unlessMerged)
        .thenApply(done -> Done.getInstance());
  }

  /** An earlier request may have arrived meanwhile, which makes all later steps fail. */
  private CompletionStage<Boolean> unlessMerged(Throwable failure) {
    return files
        .exists(write.receipt())
        .thenCompose(done -> done ? completedStage(true) : CompletableFuture.failedStage(failure));
  }

  private CompletionStage<Boolean> commitAnew(String path, String staged) {
    return begun(path)
        .thenCompose(
            begun ->
                begun.isRepeat()
                    ? completedStage(true)
                    : tagParts(staged, begun)
                        .thenCompose(tagged -> Unconfirmed.stage(files, write, staged))
                        .thenCompose(ready -> tries(begun.state().get(), staged, MOST_TRIES)));
  }

  private CompletionStage<Boolean> tries(String state, String staged, int left) {
    if (left == 0) {
      throw new JobFilesException(false, "other writers keep changing " + write.table(), null);
    }
    return Unconfirmed.checkFirst(files, write)
        .thenCompose(first -> TableCommitter.of(write).commit(files, write, state, staged))
        .thenCompose(done -> done ? completedStage(true) : tries(state, staged, left - 1));
  }

  /**
   * Gives the parts names of this run's own. So an appended file takes no other's name, and a
   * reader with an old listing fails, instead of reading some old files and some new ones.
   */
  private CompletionStage<List<Done>> tagParts(String staged, Begun begun) {
    String tag = "-" + TableWrite.digest(write.folder() + begun.name()).substring(0, TAG_LENGTH);
    return files
        .inputs(List.of(staged))
        .thenCompose(
            parts ->
                Batches.flatMap(
                    parts.stream()
                        .map(part -> PART.matcher(part.path()))
                        .filter(Matcher::matches)
                        .toList(),
                    part ->
                        files
                            .move(part.group(), part.group(1) + tag + part.group(2), false)
                            .thenApply(List::of)));
  }

  private static <T> CompletionStage<T> refusing(CompletionStage<T> stage) {
    return stage.exceptionallyCompose(
        failure -> {
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          return CompletableFuture.failedStage(
              cause instanceof JobFilesException
                  ? cause
                  : new JobFilesException(true, JobFilesException.text(cause), cause));
        });
  }
}
