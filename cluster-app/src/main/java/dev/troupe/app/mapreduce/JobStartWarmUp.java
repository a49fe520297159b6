package dev.troupe.app.mapreduce;

import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.cluster.JobPreparation;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.TaskFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/** Loads the classes that starting a job needs, for the class archive. No job runs. */
@InternalApi
public final class JobStartWarmUp {

  private JobStartWarmUp() {}

  /** Takes the sample for a sort of this file in GFS. The cluster needs no worker. */
  public static void run(KnownCluster cluster, String input) throws IOException, TaskFailure {
    String sort = Sort.class.getName();
    try (MapReduceConnection connection =
            new MapReduceConnection(GfsConnection.open(cluster), List.of(), List.of());
        JobLoader loader = new JobLoader(Optional.empty())) {
      connection.jobs().status(JobPreparation.newId(sort));
      GfsConnection files = connection.files();
      JobSpec spec = loader.describe(sort, List.of(input), "/sorted", Map.of(), Optional.empty());
      JobPreparation.withBounds(
          spec, loader.classes(spec), new GfsJobFiles(files.gfs(), files.system()));
    }
  }
}
