package dev.troupe.mapreduce.commit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.gfs.merge.FolderVersion;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.net.Failures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.Done;

/**
 * Takes a run through the two steps of its commit, each of which may be repeated after a crash. The
 * stages fail with a {@link JobFilesException}, which lasts if the run is refused.
 */
public record TableCommit(JobFiles files, TableWrite write) {

  /** The counter of a run that has nothing to do. */
  public static final String REPEATED = "run has taken effect before";

  /** The planner's parameter with the path of a job's {@link Begun}. */
  public static final String BEGUN = "job.output.begun";

  private static final int MAX_STATE_BYTES = 4 << 20;
  private static final int MAX_TRIES = 50;

  private static final Pattern PART = Pattern.compile("(?s)(.*/part-[mr]-\\d+)((?:\\.\\w+)*)");

  /**
   * The table as a run has found it.
   *
   * @param state empty if the run has taken effect before
   */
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
    CompletionStage<Done> placed = refusing(checkPossible());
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

  private CompletionStage<Done> checkPossible() {
    return completedStage(write)
        .thenAccept(RunRange::checkPossible)
        .thenCompose(good -> OutputPlace.check(files, write));
  }

  /** Says that an output is in the way, and what to do. */
  public static String exists(String output) {
    return "the output folder "
        + output
        + " exists already; --mode append, replace-folders or replace-all writes to it";
  }

  /** See {@link TableCommitter#kept}. */
  public CompletionStage<Map<String, String>> kept() {
    return write.mode() == WriteMode.FAIL
        ? completedStage(Map.of())
        : refusing(
            completedStage(write).thenCompose(run -> TableCommitter.of(run).kept(files, run)));
  }

  /** For a run that makes more than a {@link TableWrite#isNewFolder() new folder}. */
  public CompletionStage<Begun> begin() {
    return refusing(
        checkPossible()
            .thenCompose(good -> Unconfirmed.isRepeat(files, write))
            .thenCompose(
                repeat ->
                    repeat
                        ? completedStage(Optional.<String>empty())
                        : TableCommitter.of(write).begin(files, write))
            .thenApply(Begun::new)
            .thenApply(this::ifSmall));
  }

  private Begun ifSmall(Begun begun) {
    if (begun.bytes().length >= MAX_STATE_BYTES) {
      throw new InvalidJobException(
          write.table() + " has too many folders for one run to replace; name a part of it");
    }
    return begun;
  }

  /** Reads what {@link #begin} has found from its file. */
  public CompletionStage<Begun> begun(String path) {
    return files.head(path, MAX_STATE_BYTES).thenApply(Begun::of);
  }

  /**
   * Brings the output into the table.
   *
   * @param begun the path of the file with what {@link #begin} has found
   * @param staged a folder that nothing is written to any more
   * @return its {@link CommitNotes}
   */
  public CompletionStage<Map<String, Long>> commit(String begun, String staged) {
    return refusing(
            files
                .exists(write.receipt())
                .thenCompose(done -> done ? savedNotes() : commitAnew(begun, staged)))
        .exceptionallyCompose(this::unlessMerged);
  }

  private static CompletionStage<Map<String, Long>> noNotes() {
    return completedStage(Map.of());
  }

  private CompletionStage<Map<String, Long>> savedNotes() {
    return CommitNotes.saved(files, write);
  }

  /** An earlier request may have arrived meanwhile, which makes all later steps fail. */
  private CompletionStage<Map<String, Long>> unlessMerged(Throwable failure) {
    return files
        .exists(write.receipt())
        .thenCompose(done -> done ? savedNotes() : CompletableFuture.failedStage(failure));
  }

  private CompletionStage<Map<String, Long>> commitAnew(String path, String staged) {
    return begun(path)
        .thenCompose(
            begun ->
                begun.isRepeat()
                    ? noNotes()
                    : tagParts(staged, begun)
                        .thenCompose(tagged -> Unconfirmed.stage(files, write, staged))
                        .thenCompose(ready -> tries(begun.state().get(), staged, MAX_TRIES)));
  }

  private CompletionStage<Map<String, Long>> tries(String state, String staged, int left) {
    if (left == 0) {
      throw new JobFilesException(false, "other writers keep changing " + write.table(), null);
    }
    return Unconfirmed.checkFirst(files, write)
        .thenCompose(first -> TableCommitter.of(write).commit(files, write, state, staged))
        .thenCompose(
            notes ->
                notes.isPresent() ? completedStage(notes.get()) : tries(state, staged, left - 1));
  }

  /**
   * Gives the parts names of this run's own. So an appended file takes no other's name, and a
   * reader with an old listing fails, instead of reading some old files and some new ones.
   */
  private CompletionStage<List<Done>> tagParts(String staged, Begun begun) {
    String tag =
        "-" + TableWrite.digest(write.folder() + begun.name()).substring(0, PartNames.TAG_LENGTH);
    return files
        .listing(List.of(staged))
        .thenApply(found -> new TableFiles(staged, FolderVersion.ABSENT, found.files()))
        .thenCompose(
            parts ->
                width(parts)
                    .thenCompose(
                        width ->
                            Batches.map(
                                parts.all().stream()
                                    .map(part -> PART.matcher(part.path()))
                                    .filter(Matcher::matches)
                                    .toList(),
                                part ->
                                    files.move(
                                        part.group(),
                                        part.group(1) + tag + width + part.group(2),
                                        false))));
  }

  /** The end of the parts' names in a plain table. */
  private CompletionStage<String> width(TableFiles parts) {
    return write.log().isPresent()
        ? completedStage("")
        : TableModel.of(files, parts)
            .thenApply(
                model ->
                    model
                        .map(it -> it.layout().width())
                        .filter(width -> width > 0)
                        .map(width -> "-" + width)
                        .orElse(""));
  }

  private static <T> CompletionStage<T> refusing(CompletionStage<T> stage) {
    return stage.exceptionallyCompose(
        failure -> {
          Throwable cause = Failures.cause(failure);
          return CompletableFuture.failedStage(
              cause instanceof JobFilesException
                  ? cause
                  : new JobFilesException(true, JobFilesException.text(cause), cause));
        });
  }
}
