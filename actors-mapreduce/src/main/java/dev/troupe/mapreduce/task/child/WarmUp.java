package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.JobClassLoader;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Loads the classes of a task: in a JVM that waits for a job, and for the class archive. */
public final class WarmUp {

  private WarmUp() {}

  /** Loads the classes of jobs and pipelines on Parquet, for the archive. */
  public static void tables() throws IOException, TaskFailure {
    SampleTables.run();
    SamplePipelines.run();
  }

  /** Runs a job that is too small to mislead the JIT compiler about the job that follows. */
  public static void run() throws IOException, TaskFailure {
    Codecs.of(ChildOrder.class);
    Codecs.of(ChildAnswer.class);
    Path folder = Files.createTempDirectory("troupe-warm-up-");
    try (JobClassLoader loader = JobClassLoader.of(Optional.empty())) {
      Path input = Files.writeString(folder.resolve("input"), "to be or\nnot to be\n");
      JobSpec job =
          JobBuilder.describe(
              new WordCount(),
              List.of(input.toString()),
              folder.resolve("output").toString(),
              Map.of("job.reducers", "1"),
              Optional.empty());
      LocalRunner.run(job, loader);
    } finally {
      Folders.delete(folder);
    }
  }
}
