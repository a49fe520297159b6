package dev.troupe.mapreduce.commit;

import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.logged.LogSource;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.annotation.InternalApi;

/**
 * Commits to one kind of table. Kinds with a log are services of modules of their own. No method
 * blocks; a refusal is an {@link InvalidJobException} in the stage.
 */
@InternalApi
public interface TableCommitter {

  /** The value of {@code output.kind} that asks for it. */
  String kind();

  /**
   * Looks at the table before any task runs and before the input is listed, and changes nothing.
   *
   * @return the state that {@link #commit} gets, up to 4 MB; empty if a run with this key has taken
   *     effect
   */
  CompletionStage<Optional<String>> begin(JobFiles files, TableWrite write);

  /**
   * Brings the output in, by one {@link JobFiles#merge} of the whole staged folder with {@link
   * TableWrite#receipt()}. It may be called again, and twice at once, until that has happened.
   *
   * @param staged has the parts, under names that no other run gives; it may have none
   * @return false if another writer was first, so that it is to be called again
   */
  CompletionStage<Boolean> commit(JobFiles files, TableWrite write, String state, String staged);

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
