package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.gfs.GfsGlob;
import dev.troupe.gfs.WriteOptions;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.JobPaths;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.cluster.JobPreparation;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.TaskFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.pekko.stream.javadsl.FileIO;

/** Describes a job, brings its classes into GFS, and has it run. */
public final class JobStart {

  private final MapReduceConnection connection;
  private final GfsJobFiles files;

  /** Starts jobs of this cluster. */
  public JobStart(MapReduceConnection connection) {
    this.connection = connection;
    this.files = new GfsJobFiles(connection.files().gfs(), connection.files().system());
  }

  /**
   * Starts one.
   *
   * @param job its class, which implements {@link dev.troupe.mapreduce.api.Job}
   * @param jar has the class; none for the jobs that Troupe brings
   * @param inputs paths and patterns in GFS
   * @param parameters what {@code -D} sets
   */
  public JobStatus run(
      String job,
      Optional<Path> jar,
      List<String> inputs,
      String output,
      Map<String, String> parameters)
      throws IOException {
    GfsGlob glob = new GfsGlob(connection.files().gfs());
    List<String> paths = inputs.stream().flatMap(path -> glob.expand(path).stream()).toList();
    String id = JobPreparation.newId(job);
    Optional<String> jarPath = jar.map(file -> JobPaths.jar(id));
    JobSpec spec;
    try (JobLoader loader = new JobLoader(jar)) {
      spec = withBounds(loader.describe(job, paths, output, parameters, jarPath), loader);
    }
    if (jar.isPresent()) {
      GfsConnection.await(
          FileIO.fromPath(jar.get())
              .runWith(
                  connection.files().gfs().write(JobPaths.jar(id), WriteOptions.replace()),
                  connection.files().system()));
    }
    return GfsConnection.await(connection.jobs().submit(id, spec));
  }

  private JobSpec withBounds(JobSpec spec, JobLoader loader) throws IOException {
    try {
      return JobPreparation.withBounds(spec, loader.classes(spec), files);
    } catch (CompletionException e) {
      throw GfsConnection.unwrapped(e);
    } catch (TaskFailure e) {
      throw new CommandFailure(
          ExitCode.FAILED, e.getMessage() + "\n" + e.fault().trace().stripTrailing(), e);
    }
  }
}
