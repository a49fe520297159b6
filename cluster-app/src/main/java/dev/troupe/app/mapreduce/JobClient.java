package dev.troupe.app.mapreduce;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.OwnThread;
import dev.troupe.app.calls.Call;
import dev.troupe.app.calls.Fallback;
import dev.troupe.app.calls.SocketClient;
import dev.troupe.app.client.DataPortAccess;
import dev.troupe.app.gfs.GfsConnection;
import dev.troupe.app.place.Place;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.TaskLog;
import dev.troupe.mapreduce.TaskLogs;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.cluster.JobPreparation;
import dev.troupe.mapreduce.jobs.Sort;
import dev.troupe.mapreduce.storage.GfsJobFiles;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.type.Codecs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Starts and follows a job for a command: through the {@link JobSocket} of a node on this machine
 * as long as that answers, and otherwise over a {@link MapReduceConnection}.
 */
public final class JobClient implements AutoCloseable {

  private static final SocketClient.Limits WHILE_A_JOB_RUNS =
      new SocketClient.Limits(SocketClient.LIMITS.greeting(), Duration.ofDays(365));

  /** The ways of a command that has only a login. */
  private record Remote(RemoteJobs jobs, GfsConnection files) {}

  private final Optional<SocketClient> socket;
  private final Optional<Place> page;
  private final Fallback<MapReduceConnection> lane;
  private final Optional<Remote> remote;
  private final JobCalls calls = Call.proxy(JobCalls.class, this::route);

  private JobClient(
      Optional<SocketClient> socket,
      Optional<Place> page,
      Supplier<MapReduceConnection> connect,
      Optional<Remote> remote) {
    this.remote = remote;
    this.socket = socket;
    this.page = page;
    this.lane = new Fallback<>(() -> uninterrupted(connect));
  }

  /** Over this connection alone, which ends with {@link #close}. */
  public static JobClient of(MapReduceConnection connection) {
    return new JobClient(Optional.empty(), connection.page(), () -> connection, Optional.empty());
  }

  /** Through a node where it can, and otherwise over a connection of its own. */
  public static JobClient open(KnownCluster cluster) {
    return throughNode(cluster).orElseGet(() -> of(MapReduceConnection.open(cluster)));
  }

  /** With a login, through any node; else through the first whose socket this process can reach. */
  public static Optional<JobClient> throughNode(KnownCluster cluster) {
    if (!DataPortAccess.mayUseDataPort(cluster)) {
      Remote remote = new Remote(new RemoteJobs(cluster), GfsConnection.throughGateway(cluster));
      return Optional.of(
          new JobClient(
              Optional.empty(),
              Optional.empty(),
              () -> MapReduceConnection.open(cluster),
              Optional.of(remote)));
    }
    return cluster.places().stream()
        .flatMap(
            node ->
                through(node, SocketClient.LIMITS, () -> MapReduceConnection.open(cluster))
                    .stream())
        .findFirst();
  }

  static Optional<JobClient> through(
      Place node, SocketClient.Limits limits, Supplier<MapReduceConnection> otherwise) {
    return SocketClient.to(socketOf(node), limits)
        .map(
            socket ->
                new JobClient(Optional.of(socket), Optional.of(node), otherwise, Optional.empty()));
  }

  private static Path socketOf(Place node) {
    return JobSocket.path(node.data(), node.name(), node.http());
  }

  /**
   * Begins to load what {@link #throughNode} needs, while the caller reads its command line. A
   * failure comes again where it matters.
   */
  public static void prepare(boolean withJar) {
    SocketClient.prepare(
        () -> {
          var unusedProxy = Call.proxy(JobCalls.class, call -> null);
          Codecs.of(JobSpec.class);
          Codecs.of(JobStatus.class);
          var unusedId = JobPreparation.newId("");
          if (withJar) {
            JobLoader.prepareForJars();
          }
          try (JobLoader loader = JobLoader.of(List.of())) {
            return loader.describe(new Sort(), List.of("/a"), "/b", Map.of(), Optional.empty());
          }
        });
  }

  /** Whether a node's socket still answers this client. */
  public boolean reachesSocket() {
    return socket.flatMap(node -> node.attempt(JobCalls.class, it -> it.exists("/"))).isPresent();
  }

  /** Whether it has begun with a node's socket. */
  public boolean hasSocket() {
    return socket.isPresent();
  }

  JobCalls calls() {
    return calls;
  }

  /** The user in whose name the command's jobs run; empty for an administrator. */
  Optional<String> owner() {
    return remote.flatMap(it -> it.jobs().owner());
  }

  /** With a login, a relative path begins at the user's home folder. */
  public String resolve(String path) {
    return remote.map(it -> it.files().resolve(path)).orElse(path);
  }

  void requireWritable(String output) {
    remote.ifPresent(it -> it.files().requireWritable(output));
  }

  private Object route(Call call) {
    if (remote.isPresent() && call.method().getDeclaringClass().isInstance(remote.get().jobs())) {
      return call.on(remote.get().jobs());
    }
    Optional<CompletionStage<?>> answer =
        socket.flatMap(node -> uninterrupted(() -> node.call(call)));
    return answer.isPresent()
        ? answer.get()
        : call.on(
            new DirectJobCalls(
                () -> connection().jobs(),
                laneFiles(),
                Path.of(System.getProperty("java.io.tmpdir"))));
  }

  /**
   * Ctrl-C interrupts a chain's thread. That would close the socket amid a call, and the command
   * would neither know of a job that it has just submitted, nor have a way to clean up. It would
   * also break the start of the lane's ActorSystem.
   */
  private static <T> T uninterrupted(Supplier<T> work) {
    try {
      return CompletableFuture.supplyAsync(work, OwnThread::execute).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }

  GfsConnection files() {
    return remote.map(Remote::files).orElseGet(() -> connection().files());
  }

  JobFiles laneFiles() {
    GfsConnection files = files();
    return new GfsJobFiles(files.gfs(), files.system());
  }

  /** Empty if the data lane has to stream the piece. */
  Optional<byte[]> fetchThroughNode(JobSpec job, Split split, byte[] head) {
    return socket.flatMap(
        node ->
            uninterrupted(() -> node.attempt(JobCalls.class, it -> it.fetch(job, split, head))));
  }

  /**
   * The connection over the data lane, which the first call makes.
   *
   * @throws CommandFailure if no node answers in time
   */
  public MapReduceConnection connection() {
    return lane.get();
  }

  JobStatus submit(String job, JobSpec spec) {
    return GfsConnection.await(calls.submit(job, spec));
  }

  /** How a job stands. */
  public JobStatus status(String job) {
    return GfsConnection.await(calls.status(job));
  }

  /** See {@link MapReduceClient#list}. */
  public List<JobStatus> list() {
    return GfsConnection.await(calls.list());
  }

  /**
   * Tells of a job's end sooner than {@link #status} is asked again. It may fail or never complete,
   * as when the node goes away, so the caller asks too, and cancels this in the end.
   */
  CompletableFuture<JobStatus> whenEnded(String job) {
    if (remote.isPresent()) {
      return remote.get().jobs().whenEnded(job).toCompletableFuture();
    } else if (socket.isEmpty() || lane.ifMade().isPresent()) {
      return connection().jobs().whenEnded(job).toCompletableFuture();
    }
    CompletableFuture<JobStatus> end = new CompletableFuture<>();
    OwnThread.execute(
        () ->
            SocketClient.to(socketOf(page.orElseThrow()), WHILE_A_JOB_RUNS)
                .ifPresent(own -> awaitEnd(own, job, end)));
    return end;
  }

  private static void awaitEnd(SocketClient own, String job, CompletableFuture<JobStatus> end) {
    var unused = end.whenComplete((status, failure) -> own.close());
    own.attempt(JobCalls.class, node -> node.whenEnded(job)).ifPresent(end::complete);
  }

  /** Ends a job, and waits for the registry's answer. */
  public JobStatus kill(String job) {
    return GfsConnection.await(calls.kill(job));
  }

  /** See {@link TaskLogs#list}. */
  public TaskLogs.Listing logs(String job, Optional<TaskId> task) {
    return GfsConnection.await(
        remote.isPresent()
            ? remote.get().jobs().logs(job, task)
            : connection().logs().list(job, task));
  }

  /** See {@link TaskLogs#read}. */
  public byte[] readLog(TaskLog log, long offset, int max) {
    return GfsConnection.await(
        remote.isPresent()
            ? remote.get().jobs().readLog(log, offset, max)
            : connection().logs().read(log, offset, max));
  }

  /** A node of this machine whose page shows jobs, if there is one. */
  public Optional<Place> page() {
    return page;
  }

  @Override
  public void close() {
    remote.ifPresent(it -> it.files().close());
    if (socket.isPresent()) {
      socket.get().close();
      lane.ifMade().ifPresent(MapReduceConnection::close);
    } else if (remote.isEmpty()) {
      connection().close();
    }
  }
}
