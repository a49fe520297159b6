package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.key.EarlierRun;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Commits to one kind of table. Kinds with a log are services of modules of their own. No method
 * blocks; a refusal is an {@link InvalidJobException} in the stage.
 */
public interface TableCommitter {

  /** The value of {@code output.kind} that asks for it. */
  String kind();

  /**
   * The parameters by which a run's tasks keep to what the table has. It comes before {@link
   * #begin}.
   */
  CompletionStage<Map<String, String>> kept(JobFiles files, TableWrite write);

  /** Finds the earlier run with this key, or without a key the {@link Unconfirmed} one. */
  CompletionStage<EarlierRun> earlier(JobFiles files, TableWrite write);

  /** Whether the run has a key by which it is skipped; see {@link EarlierRun#isRepeatedBy}. */
  default CompletionStage<Boolean> isRepeat(JobFiles files, TableWrite write) {
    return write.key().isEmpty()
        ? CompletableFuture.completedFuture(false)
        : earlier(files, write).thenApply(run -> run.isRepeatedBy(write));
  }

  /**
   * Looks at the table before any task runs and before the input is listed, and changes nothing.
   *
   * @return the state that {@link #commit} gets, up to 4 MB; empty if it {@link
   *     EarlierRun#isRepeatedBy repeats} an earlier run
   */
  CompletionStage<Optional<String>> begin(JobFiles files, TableWrite write);

  /**
   * Brings the output in, by one {@link JobFiles#merge} of the whole staged folder with {@link
   * TableWrite#receipt()}. It may be called again, and twice at once, until that has happened.
   *
   * @param staged has the parts, under names that no other run gives; it may have none
   * @return its {@link CommitNotes}; empty if another writer was first, so that it is to be called
   *     again
   */
  CompletionStage<Optional<Map<String, Long>>> commit(
      JobFiles files, TableWrite write, String state, String staged);

  /** For a local run: the files that make its parts a new table, by their paths in that. */
  default CompletionStage<Map<String, byte[]>> firstLog(
      LogSource source, TableWrite write, String staged) {
    return CompletableFuture.completedStage(Map.of());
  }

  /** Throws an {@link InvalidJobException} if the module is missing. */
  static TableCommitter of(TableWrite write) {
    if (write.log().isEmpty()) {
      return new FolderCommitter();
    }
    String kind = write.log().get();
    for (TableCommitter one :
        ServiceLoader.load(TableCommitter.class, TableCommitter.class.getClassLoader())) {
      if (one.kind().equals(kind)) {
        return one;
      }
    }
    throw new InvalidJobException(
        "output.kind=%s needs dev.troupe:actors-mapreduce-%s on the class path of every node"
            .formatted(kind, kind));
  }
}
