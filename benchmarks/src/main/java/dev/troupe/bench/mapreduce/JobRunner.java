package dev.troupe.bench.mapreduce;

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

  /** Runs a job to its end. Only this call is timed. */
  void run(JobKind kind) throws IOException, InterruptedException;

  /** Brings the last job's output into a local folder, which the caller deletes. */
  Path output() throws IOException, InterruptedException;

  /** Its processes that are no descendants of this JVM. */
  List<ProcessHandle> servers();

  @Override
  void close() throws IOException;
}
