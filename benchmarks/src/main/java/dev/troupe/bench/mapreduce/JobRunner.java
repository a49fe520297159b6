package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drive.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A started system. */
interface JobRunner extends AutoCloseable {

  /** How long a job may take. */
  Duration LIMIT = Duration.ofHours(1);

  /** Makes a file of this machine the input of the next job. */
  void put(Path input) throws IOException, InterruptedException;

  /** Runs a job to its end. */
  void run(JobKind kind) throws IOException, InterruptedException;

  /** Answers a question into a folder of its name in the output; only after {@link #restart}. */
  void ask(Question question) throws IOException, InterruptedException;

  /** Leaves the system as it is just after its start, with the input that was put. */
  void restart() throws IOException, InterruptedException;

  /** Brings the last job's output into a local folder, which the caller deletes. */
  Path output() throws IOException, InterruptedException;

  /** Deletes the last job's output unread. */
  default void discard() throws IOException, InterruptedException {
    Folders.delete(output());
  }

  /** Its processes that stay from job to job. */
  default List<ProcessHandle> resident() {
    return servers();
  }

  /** Its processes that are no descendants of this JVM. */
  List<ProcessHandle> servers();

  @Override
  void close() throws IOException;
}
