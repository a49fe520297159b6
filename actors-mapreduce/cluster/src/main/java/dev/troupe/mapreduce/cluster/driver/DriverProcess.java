package dev.troupe.mapreduce.cluster.driver;

import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.chain.ChainJob;
import dev.troupe.mapreduce.chain.DriverCall;
import dev.troupe.mapreduce.chain.DriverCall.Kind;
import dev.troupe.mapreduce.protocol.MapReduceMessage.Drive;
import dev.troupe.mapreduce.scratch.ShortPath;
import dev.troupe.mapreduce.storage.JobFiles;
import dev.troupe.mapreduce.storage.JobFilesException;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.Libraries;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.Split;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TaskRunner;
import dev.troupe.mapreduce.task.child.ChildSocket;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.mapreduce.task.version.CodeVersion;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** One driver as its node sees it: starts the task, and makes its calls until it ends. */
final class DriverProcess implements DriverNode {

  /** Well within the shortest {@code job.silence-seconds}. */
  private static final long WAIT_MILLIS = 250;

  /** A step's id has nine digits at most. */
  private static final int MAX_STEPS = 999_999_999;

  private final Drive order;
  private final AttemptId id;
  private final DriverHost.Setup setup;
  private final MapReduceClient registry;
  private final JobFiles files;
  private final TaskRunner runner;
  private final List<String> jars = new ArrayList<>();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  DriverProcess(Drive order, DriverHost.Setup setup) {
    this.order = order;
    this.id = new AttemptId(order.job(), ChainJob.DRIVER, order.attempt());
    this.setup = setup;
    this.registry = setup.registry().get();
    this.files = setup.files().forCodeOf(order.job());
    this.runner = setup.runner();
  }

  /**
   * Runs it on a thread of its own, because the socket blocks for as long as the chain runs.
   *
   * @return what to tell the registry, in case the chain has not ended
   */
  CompletionStage<DriverCall> start() {
    return CompletableFuture.supplyAsync(
        this::run, work -> Daemons.start("troupe-driver-" + id, work));
  }

  void stop() {
    stopped.complete(null);
  }

  private DriverCall run() {
    Path folder = setup.folder().resolve(id.toString());
    try {
      // A socket's path is short, and a sandbox gets the socket by a hard link.
      Path shared = ShortPath.to(Files.createDirectories(folder.resolve("shared")));
      fetchJars(shared);
      return drive(folder, shared);
    } catch (IOException | RuntimeException e) {
      return DriverCall.because(
          JobFilesException.isLasting(e) ? Kind.FAILED : Kind.LOST, JobFilesException.text(e));
    } finally {
      try {
        Folders.delete(folder);
      } catch (IOException e) {
        LoggerFactory.getLogger(DriverProcess.class)
            .warn("Files of a chain's driver are left behind: {}", e.toString());
      }
    }
  }

  private void fetchJars(Path folder) {
    JobSpec chain = order.spec();
    for (String jar : Stream.concat(chain.jar().stream(), Libraries.of(chain).stream()).toList()) {
      jars.add(jars.size() + ".jar");
      files.fetch(jar, folder.resolve(jars.get(jars.size() - 1))).toCompletableFuture().join();
    }
  }

  private DriverCall drive(Path folder, Path shared) throws IOException {
    Path input = Files.writeString(folder.resolve("input"), "\n");
    Path own = Files.createDirectories(folder.resolve("task"));
    ChildSocket socket = ChildSocket.open(shared);
    JobSpec job = DriverTask.describe(order.spec(), shared, socket.path());
    Split line = new Split("/chain", 0, 1, 1);
    Optional<Path> jar = jars.stream().findFirst().map(shared::resolve);
    CompletableFuture<?> task =
        runner
            .map(new MapTask(id, job, line, input, new byte[0], List.of(), own, jar), any -> {})
            .toCompletableFuture();
    var unusedEnd = task.whenComplete((result, failure) -> socket.close());
    var unusedStop = stopped.thenRun(() -> runner.stop(id));
    String trouble = serve(socket, folder.resolve("fetched"));
    try {
      task.join();
      return DriverCall.because(Kind.LOST, trouble);
    } catch (CompletionException e) {
      return verdict(((TaskFailure) e.getCause()).fault(), trouble);
    } finally {
      runner.endJob(order.job());
    }
  }

  private static DriverCall verdict(Fault fault, String trouble) {
    String why = (fault.text() + "\n" + fault.trace()).stripTrailing();
    if (CodeVersion.isRefusal(fault.text())) {
      return DriverCall.because(Kind.LOST, fault.text());
    }
    return switch (fault.kind()) {
      case STOPPED -> DriverCall.because(Kind.LOST, trouble);
      case DISK -> DriverCall.because(Kind.LOST, why);
      default -> DriverCall.because(fault.kind().isLasting() ? Kind.FAILED : Kind.CRASHED, why);
    };
  }

  /** Returns why it has stopped. */
  private String serve(ChildSocket socket, Path fetched) {
    try (SocketChannel channel = socket.accept()) {
      DriverLink link = new DriverLink(channel);
      try {
        while (true) {
          answer(link, link.next(this, files, fetched));
        }
      } catch (ReflectiveOperationException | InterruptedException | RuntimeException e) {
        stop(); // before the socket closes, so that the task's end is not taken for a crash
        return JobFilesException.text(e);
      }
    } catch (IOException taskHasEnded) {
      return "its task was stopped";
    }
  }

  private static void answer(DriverLink link, DriverLink.Call call)
      throws IOException, InterruptedException {
    try {
      while (!call.result().isDone()) {
        try {
          call.result().get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException notYet) {
          link.sayWait();
        }
      }
      link.answer(call);
    } finally {
      call.result().cancel(false);
    }
  }

  @Override
  public CompletionStage<Work> work() {
    return CompletableFuture.completedFuture(
        new Work(order, jars, setup.clusterVersion().getAsInt()));
  }

  @Override
  public CompletionStage<JobStatus> ask(DriverCall call) {
    if ((call.kind() == Kind.END && call.result().isEmpty()) || call.step() > MAX_STEPS) {
      throw new IllegalArgumentException("the chain's driver breaks the protocol");
    }
    return registry.forDriver(order.job(), order.attempt(), call);
  }

  @Override
  public CompletionStage<JobStatus> whenEnded(String step) {
    if (!ChainJob.chainOf(step).equals(Optional.of(order.job()))) {
      throw new IllegalArgumentException(step + " is no step of this chain");
    }
    return registry.whenEnded(step);
  }
}
