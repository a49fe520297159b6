package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.mapreduce.JobCall.Answer;
import dev.troupe.app.mapreduce.JobCall.Kind;
import dev.troupe.app.ops.CommandUser;
import dev.troupe.app.ops.Json;
import dev.troupe.app.ops.KnownCluster;
import dev.troupe.app.ops.Place;
import dev.troupe.app.ops.Waits;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.cluster.JobPreparation;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.apache.pekko.annotation.InternalApi;

/**
 * Starts and follows a job for a command: through the {@link JobSocket} of a node on this machine
 * as long as that answers, and otherwise over a {@link MapReduceConnection}.
 */
@InternalApi
public final class JobClient implements AutoCloseable {

  /** A node that takes longer may be frozen or cut off. */
  private static final JobLink.Limits LIMITS =
      new JobLink.Limits(Duration.ofSeconds(1), Duration.ofSeconds(5));

  private static final JobLink.Limits WHILE_A_JOB_RUNS =
      new JobLink.Limits(LIMITS.greeting(), Duration.ofDays(365));

  /** Long enough for a node that starts again. */
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(30);

  private static final Duration CONNECT_PAUSE = Duration.ofMillis(500);

  private final Optional<JobLink> link;
  private final Optional<Place> page;
  private final Supplier<MapReduceConnection> connect;
  private volatile MapReduceConnection connection;

  private JobClient(
      Optional<JobLink> link, Optional<Place> page, Supplier<MapReduceConnection> connect) {
    this.link = link;
    this.page = page;
    this.connect = connect;
  }

  /** Over this connection alone, which stays the caller's to close. */
  public static JobClient of(MapReduceConnection connection) {
    return new JobClient(Optional.empty(), connection.page(), () -> connection);
  }

  /** Through the first node whose socket this process can reach, if there is one. */
  public static Optional<JobClient> throughNode(KnownCluster cluster) {
    CommandUser.requireAdministrator(cluster);
    return cluster.places().stream()
        .flatMap(node -> through(node, LIMITS, () -> MapReduceConnection.open(cluster)).stream())
        .findFirst();
  }

  static Optional<JobClient> through(
      Place node, JobLink.Limits limits, Supplier<MapReduceConnection> otherwise) {
    try {
      return JobLink.to(socketOf(node), limits)
          .map(link -> new JobClient(Optional.of(link), Optional.of(node), otherwise));
    } catch (IOException | UnsupportedOperationException noSockets) {
      return Optional.empty();
    }
  }

  private static Path socketOf(Place node) {
    return JobSocket.path(node.data(), node.name(), node.http());
  }

  /**
   * Begins to load what {@link #throughNode} needs, while the caller reads its command line. A
   * failure comes again where it matters.
   */
  public static void prepare(boolean withJar) {
    inBackground(
        "troupe-loading",
        () -> {
          Json.MAPPER.readTree("{\"nodes\": 1}");
          var unusedBuild = JobSocket.build();
          Codecs.of(JobCall.class);
          Codecs.of(Answer.class);
          var unusedId = JobPreparation.newId("");
          if (withJar) {
            JobLoader.prepareForJars();
          }
          try (JobLoader loader = JobLoader.of(List.of())) {
            return loader.describe(new Sort(), List.of("/a"), "/b", Map.of(), Optional.empty());
          }
        });
  }

  /** Its failure is ignored. */
  private static void inBackground(String name, Callable<?> work) {
    Thread thread = new Thread(new FutureTask<>(work), name);
    thread.setDaemon(true);
    thread.start();
  }

  /** Empty if the data lane has to be asked, as it then has for all further calls. */
  Optional<Answer> call(JobCall call) {
    return link.flatMap(open -> open.call(call));
  }

  /**
   * The connection over the data lane, which the first call makes.
   *
   * @throws CommandFailure if no node answers in time
   */
  public synchronized MapReduceConnection connection() {
    long deadline = System.nanoTime() + CONNECT_LIMIT.toNanos();
    while (connection == null) {
      try {
        connection = connect.get();
      } catch (CommandFailure e) {
        if (System.nanoTime() - deadline > 0 || !Waits.pause(CONNECT_PAUSE)) {
          throw e;
        }
      }
    }
    return connection;
  }

  JobStatus submit(String job, JobSpec spec) {
    return call(JobCall.of(Kind.SUBMIT, job, Optional.of(spec)))
        .map(JobClient::job)
        .orElseGet(() -> GfsConnection.await(connection().jobs().submit(job, spec)));
  }

  JobStatus status(String job) {
    return call(JobCall.of(Kind.STATUS, job, Optional.empty()))
        .map(JobClient::job)
        .orElseGet(() -> GfsConnection.await(connection().jobs().status(job)));
  }

  /**
   * Tells of a job's end sooner than {@link #status} is asked again. It may fail or never complete,
   * as when the node goes away, so the caller asks too, and cancels this in the end.
   */
  CompletableFuture<JobStatus> whenEnded(String job) {
    if (link.isEmpty() || connection != null) {
      return connection().jobs().whenEnded(job).toCompletableFuture();
    }
    CompletableFuture<JobStatus> end = new CompletableFuture<>();
    inBackground(
        "troupe-job-end",
        () -> {
          // A link has one call at a time, and Ctrl-C needs the other one.
          JobLink own = JobLink.to(socketOf(page.orElseThrow()), WHILE_A_JOB_RUNS).orElseThrow();
          var unused = end.whenComplete((status, failure) -> own.close());
          return own.call(JobCall.of(Kind.WHEN_ENDED, job, Optional.empty()))
              .flatMap(Answer::job)
              .map(end::complete);
        });
    return end;
  }

  /** Ends a job, and waits for the registry's answer. */
  public JobStatus kill(String job) {
    return call(JobCall.of(Kind.KILL, job, Optional.empty()))
        .map(JobClient::job)
        .orElseGet(() -> GfsConnection.await(connection().jobs().kill(job)));
  }

  private static JobStatus job(Answer answer) {
    return answer
        .job()
        .orElseThrow(() -> new JobRefusedException(false, answer.refusal().orElseThrow()));
  }

  /** A node of this machine whose page shows jobs, if there is one. */
  public Optional<Place> page() {
    return page;
  }

  @Override
  public void close() {
    link.ifPresent(JobLink::close);
    if (link.isPresent() && connection != null) {
      connection.close();
    }
  }
}
