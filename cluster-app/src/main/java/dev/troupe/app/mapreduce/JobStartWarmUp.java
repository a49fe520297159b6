package dev.troupe.app.mapreduce;

import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.app.ops.Place;
import dev.troupe.app.socket.NodeSocket;
import dev.troupe.mapreduce.GfsJobFiles;
import dev.troupe.mapreduce.JobPhase;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.TaskCount;
import dev.troupe.mapreduce.cluster.JobAttachments;
import dev.troupe.mapreduce.cluster.JobPreparation;
import dev.troupe.mapreduce.cluster.JobSubmission;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.child.ClassPath;
import dev.troupe.mapreduce.task.files.InputNotes;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.annotation.InternalApi;

/** Loads the classes that starting a job needs, for the class archive. No job runs. */
@InternalApi
public final class JobStartWarmUp {

  private JobStartWarmUp() {}

  /** Takes the sample for a sort of this file in GFS. The cluster needs no worker. */
  public static void run(KnownCluster cluster, String input)
      throws IOException, InterruptedException {
    String sort = Sort.class.getName();
    try (MapReduceConnection connection =
            new MapReduceConnection(GfsConnection.open(cluster), List.of(), List.of());
        JobLoader loader = new JobLoader(Optional.empty())) {
      connection.jobs().status(JobPreparation.newId(sort));
      GfsConnection files = connection.files();
      GfsJobFiles gfs = new GfsJobFiles(files.gfs(), files.system());
      Place node = cluster.places().get(0);
      NodeSocket socket =
          JobSocket.open(node.data(), node.name(), node.http(), gfs, connection::jobs);
      try (socket;
          JobClient client = JobClient.throughNode(cluster).orElse(JobClient.of(connection))) {
        JobClient.prepare(true);
        client.whenEnded("none").cancel(false);
        new JobSubmission(new JobClientFiles(client), client.calls(), loader, JobAttachments.NONE)
            .prepare(new Sort(), List.of(input), "/sorted", Map.of(), spec -> spec);
      }
    }
    checkJar();
    watch();
  }

  private static void watch() throws InterruptedException {
    JobStatus begun = status(JobPhase.MAPPING);
    InputNotes.lines(begun.counters());
    new JobWatch(
            new PrintWriter(Writer.nullWriter()),
            job -> status(JobPhase.DONE),
            job -> CompletableFuture.completedFuture(status(JobPhase.DONE)))
        .untilEnd(begun);
  }

  private static JobStatus status(JobPhase phase) {
    TaskCount tasks = new TaskCount(1, 0, 0, 0);
    return new JobStatus("job", "job", "/b", phase, tasks, tasks, 1, 0, new TreeMap<>(), "", 0, 0);
  }

  /** A job in a jar has its code read. Any jar will do for that, such as the engine's own. */
  private static void checkJar() throws IOException {
    try (JobLoader loader = new JobLoader(ClassPath.placeOf(WordCount.class))) {
      loader.describe(WordCount.class.getName(), List.of("/a"), "/b", Map.of(), Optional.empty());
    }
  }
}
