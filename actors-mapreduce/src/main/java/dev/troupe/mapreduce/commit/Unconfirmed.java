package dev.troupe.mapreduce.commit;

import static java.util.concurrent.CompletableFuture.completedStage;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.files.Batches;
import dev.troupe.mapreduce.task.files.FileTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * Records an append in its table until the command that has started it has seen it succeed. If that
 * command dies, its repetition finds the record and appends nothing, though the user gave no key.
 */
public final class Unconfirmed {

  /** Stands for the command's job, parameters and input files. */
  public static final String PARAMETER = "job.output.unconfirmed";

  private static final String PREFIX = "/.troupe-unconfirmed-";

  private Unconfirmed() {}

  /**
   * The parameters for a command that waits for its run. It blocks.
   *
   * @param work names the job and all else that it depends on
   */
  public static Map<String, String> marked(
      JobFiles files, String work, List<String> inputs, Map<String, String> parameters) {
    if (WriteMode.of(parameters) != WriteMode.APPEND || parameters.containsKey(TableWrite.KEY)) {
      return parameters;
    }
    Map<String, String> all = new TreeMap<>(parameters);
    try {
      StringBuilder run = new StringBuilder(work).append(all);
      for (FileTree.Entry file : files.listing(inputs).toCompletableFuture().join().files()) {
        run.append(TableFiles.identity(file));
      }
      all.put(PARAMETER, TableWrite.digest(run.toString()));
    } catch (CompletionException e) {
      if (!JobFilesException.isLasting(e)) {
        throw e;
      }
      // The run says what is wrong with an input, unless a chain takes it for no path.
    }
    return all;
  }

  /** The folder that tells of the append. */
  public static Optional<String> record(String table, Map<String, String> parameters) {
    return Optional.ofNullable(parameters.get(PARAMETER)).map(run -> table + PREFIX + run);
  }

  /** The user has been told of the run's success, so the same command will append again. */
  public static CompletionStage<List<Done>> confirm(
      JobFiles files, String table, Map<String, String> parameters) {
    Optional<String> record = record(table, parameters);
    return record.isEmpty()
        ? completedStage(List.of())
        : files
            .delete(record.get())
            .thenCompose(deleted -> files.names(table))
            .thenCompose(
                names ->
                    Batches.map(
                        names.stream()
                            .map(name -> table + "/" + name)
                            .filter(path -> path.startsWith(record.get()))
                            .toList(),
                        files::delete));
  }

  static boolean isRecord(String name) {
    return ("/" + name).startsWith(PREFIX);
  }

  /** Fails if the command has appended before, but its rows may be gone. */
  static CompletionStage<Boolean> isRepeat(JobFiles files, TableWrite write) {
    return isRecorded(files, write)
        .thenCompose(
            recorded ->
                recorded
                    ? TableCommitter.of(write)
                        .earlier(files, write)
                        .thenApply(run -> run.isRepeatedByCommand(write))
                    : completedStage(false));
  }

  static CompletionStage<Boolean> isRecorded(JobFiles files, TableWrite write) {
    return record(write.table(), write.parameters())
        .map(files::exists)
        .orElse(completedStage(false));
  }

  static CompletionStage<Done> stage(JobFiles files, TableWrite write, String staged) {
    return record(staged, write.parameters())
        .map(files::makeFolder)
        .orElse(completedStage(Done.getInstance()));
  }

  /** Of two such runs at once, the second cannot know whether the first one's command lives. */
  public static CompletionStage<Done> checkFirst(JobFiles files, TableWrite write) {
    return isRecorded(files, write)
        .thenApply(
            recorded -> {
              if (recorded) {
                throw new InvalidJobException(
                    "the same command has just appended the same input to "
                        + write.table()
                        + ", so this run has added nothing");
              }
              return Done.getInstance();
            });
  }
}
