package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * A mapper or reducer that holds something outside the JVM, such as a process. It learns of its
 * attempt before {@code begin}, and is closed however the attempt ends.
 */
@InternalApi
public interface AttemptScoped extends AutoCloseable {

  /**
   * The attempt.
   *
   * @param folder on the local disk, for the attempt's own files
   * @param split what a mapper reads of its file; empty for a reducer
   */
  record Scope(AttemptId id, JobSpec job, Path folder, Optional<Split> split) {}

  void open(Scope scope);

  @Override
  void close();

  /** Opens a mapper or reducer of this kind. Null for others, which a {@code try} accepts. */
  static AttemptScoped open(Object part, Scope scope) {
    if (part instanceof AttemptScoped scoped) {
      scoped.open(scope);
      return scoped;
    }
    return null;
  }
}
