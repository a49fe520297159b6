package dev.troupe.app.mapreduce;

import dev.troupe.app.calls.NodeSocket;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.mapreduce.cluster.PrivateJobs;
import dev.troupe.mapreduce.jobs.WordCount;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.child.ClassPath;
import dev.troupe.net.audit.Audit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.spi.ToolProvider;
import org.apache.pekko.actor.typed.ActorSystem;

/** Loads the classes that commands and nodes need for a job, for the class archive. */
public final class JobStartWarmUp {

  private static final String SOURCE =
      """
      import dev.troupe.mapreduce.pipeline.*;

      /** A comment. */
      public class Sums extends Query {
        record Row(String text, BigDecimal number) {}

        public Output define(Inputs in) {
          return in.read(Row.class).filter(row -> !row.text().equals("a" + row.number()))
              .groupBy(Row::text).aggregate(Row.class, sum(Row::number))
              .sort(ascending(Row::text)).write(PARQUET);
        }
      }
      """;

  private JobStartWarmUp() {}

  /**
   * Lets commands run built-in jobs.
   *
   * @param node the cluster's only one, which does not have the role of MapReduce
   */
  public static void run(ActorSystem<?> node, KnownCluster cluster, Runnable commands)
      throws IOException {
    Place place = cluster.places().get(0);
    JobClient.prepare(true);
    new MapReduceConnection(GfsConnection.open(cluster), List.of(), List.of()).close();
    try (PrivateJobs jobs = new PrivateJobs(node)) {
      NodeSocket socket =
          JobSocket.open(
              place.data(), place.name(), place.http(), jobs.files(), jobs::client, new Audit());
      try (socket;
          JobClient reached = JobClient.throughNode(cluster).orElse(null)) {
        if (reached != null) { // a long path takes no socket
          commands.run();
        }
      }
    }
    checkJar();
  }

  /** A job in a jar has its code read. Any jar will do for that, such as the engine's own. */
  private static void checkJar() throws IOException {
    try (JobLoader loader = new JobLoader(ClassPath.placeOf(WordCount.class))) {
      loader.describe(WordCount.class.getName(), List.of("/a"), "/b", Map.of(), Optional.empty());
    }
  }

  /** Writes a pipeline's source file into this folder, if this Java can compile one. */
  public static Optional<Path> source(Path folder) throws IOException {
    return ToolProvider.findFirst("javac").isPresent()
        ? Optional.of(Files.writeString(folder.resolve("Sums.java"), SOURCE))
        : Optional.empty();
  }
}
