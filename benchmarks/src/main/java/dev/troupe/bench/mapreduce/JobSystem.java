package dev.troupe.bench.mapreduce;

import dev.troupe.bench.result.Measured;
import java.io.IOException;
import java.nio.file.Path;

/** What can run the jobs. */
public interface JobSystem extends Measured {

  /** Begins a turn; all that it writes is in this folder. */
  JobRunner start(Path folder) throws IOException, InterruptedException;

  /** Whether it has a program for this work. */
  default boolean does(JobKind kind) {
    return ours() || !kind.readsTables();
  }
}
