package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.side.SideFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Runs a command's job or chain in its own thread, on local files. */
public final class LocalJob {

  private LocalJob() {}

  /**
   * Returns when the output is there.
   *
   * @param chain empty if the request names a job
   */
  public static JobStatus run(
      JobRequest request,
      Optional<Chain> chain,
      JobLoader loader,
      Map<String, Path> sideFiles,
      Map<String, String> given)
      throws IOException, InterruptedException {
    Map<String, String> parameters = new TreeMap<>(given);
    sideFiles.forEach((name, file) -> parameters.put(SideFiles.PREFIX + name, file.toString()));
    try {
      if (chain.isPresent()) {
        return LocalRunner.toEnd(
                chain.get(), request.inputs(), request.output(), parameters, loader)
            .withInputs(request.inputs());
      }
      // The jar's path only tells a message that a class is missing there.
      Optional<String> jar = request.jars().stream().findFirst().map(Path::toString);
      JobSpec spec =
          loader.describe(request.job(), request.inputs(), request.output(), parameters, jar);

      return LocalRunner.toEnd(spec, loader.classLoader()).withInputs(request.inputs());
    } catch (TaskFailure e) {
      throw JobStart.failed(e);
    } catch (OutOfMemoryError e) {
      throw CommandFailure.failed(
          "the job has run out of memory (%s): -D job.heap-megabytes=N on the command line gives a local run more"
              .formatted(e.getMessage()),
          e);
    }
  }
}
