package dev.troupe.bench.mapreduce;

import dev.troupe.bench.drawn.Work;
import java.io.IOException;
import java.nio.file.Path;

/** A started system that does drawn works. The jobs of a work have a name and an output each. */
interface Contender {

  JobRunner runner();

  /** Does what comes before a job and is not timed. */
  void prepare(Work work, String job) throws IOException, InterruptedException;

  /** Runs a job to its end, with the user's sources in a folder. */
  void run(Work work, Path files, String job) throws IOException, InterruptedException;

  /** The local folder with a job's output. */
  Path output(String job) throws IOException, InterruptedException;

  /** Deletes all outputs, and is ready for the next work even if this one has failed. */
  void clear(boolean failed) throws IOException, InterruptedException;
}
