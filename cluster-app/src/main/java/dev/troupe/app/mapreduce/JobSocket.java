package dev.troupe.app.mapreduce;

import dev.troupe.app.mapreduce.JobCall.Answer;
import dev.troupe.app.ops.Disk;
import dev.troupe.mapreduce.JobFiles;
import dev.troupe.mapreduce.JobRefusedException;
import dev.troupe.mapreduce.JobStatus;
import dev.troupe.mapreduce.MapReduceClient;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.child.ClassPath;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.zip.CRC32;
import org.slf4j.LoggerFactory;

/**
 * Lends a node's clients of GFS and MapReduce to the commands that run jobs, which would otherwise
 * spend most of their start on making their own. It is a Unix domain socket in a folder that only
 * the node's user may enter.
 *
 * <p>It is only a short cut: whatever goes wrong, the connection ends, and {@link JobClient} asks
 * again over the data lane.
 */
final class JobSocket implements AutoCloseable {

  /** A command that follows its job has two. */
  static final int MOST_CONNECTIONS = 8;

  private static final long HEARTBEAT_MILLIS = 50;

  /** While a command only waits for its job's end, which may take hours. */
  private static final long WAITING_HEARTBEAT_MILLIS = 1_000;

  /** Takes the calls that are about a job. */
  interface Registry {
    CompletionStage<JobStatus> ask(JobCall call);

    static Registry of(Supplier<MapReduceClient> jobs) {
      return call -> {
        String job = call.names().get(0);
        return switch (call.kind()) {
          case SUBMIT -> jobs.get().submit(job, call.spec().orElseThrow());
          case KILL -> jobs.get().kill(job);
          case WHEN_ENDED -> jobs.get().whenEnded(job);
          default -> jobs.get().status(job);
        };
      };
    }
  }

  private static Long build;

  private final Path folder;
  private final JobFiles files;
  private final Registry registry;
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          1 + MOST_CONNECTIONS,
          1,
          TimeUnit.MINUTES,
          new SynchronousQueue<>(),
          JobSocket::daemon);

  private JobSocket(Path folder, JobFiles files, Registry registry) {
    this.folder = folder;
    this.files = files;
    this.registry = registry;
  }

  /**
   * Listens in this node's folder, unless its path is too long or it takes no sockets. The caller
   * has locked the folder, so a socket that is there is left from an earlier start.
   */
  static JobSocket open(Path data, String node, int httpPort, JobFiles files, Registry registry) {
    JobSocket socket = new JobSocket(folder(data), files, registry);
    try {
      socket.listen(path(data, node, httpPort));
    } catch (IOException | UnsupportedOperationException e) {
      LoggerFactory.getLogger(JobSocket.class)
          .info("`mr` takes longer to start a job: no socket in {}: {}", data, e.toString());
    }
    return socket;
  }

  private static Path folder(Path data) {
    return data.resolve("job-socket");
  }

  /**
   * A command finds only a node of its own build. The name and the port keep it from another node
   * whose folder has the same path, as that of a node in a container may.
   */
  static Path path(Path data, String node, int httpPort) {
    CRC32 sum = new CRC32();
    sum.update(node.getBytes(StandardCharsets.UTF_8));
    sum.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(httpPort).putLong(build()).flip());
    return folder(data).resolve(Long.toHexString(sum.getValue()));
  }

  /** A checksum of the jars that have the messages' classes. */
  static synchronized long build() {
    if (build == null) {
      CRC32 sum = new CRC32();
      for (Class<?> type : List.of(JobCall.class, JobSpec.class)) {
        ClassPath.placeOf(type).filter(Files::isRegularFile).ifPresent(jar -> add(jar, sum));
      }
      build = sum.getValue();
    }
    return build;
  }

  private static void add(Path jar, CRC32 sum) {
    try {
      sum.update(Files.readAllBytes(jar));
    } catch (IOException beingReplaced) {
      sum.update(Long.toString(System.nanoTime()).getBytes(StandardCharsets.UTF_8));
    }
  }

  private void listen(Path path) throws IOException {
    Disk.deleteTree(folder);
    Files.createDirectory(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      server.bind(UnixDomainSocketAddress.of(path));
    } catch (IOException e) {
      server.close();
      throw e;
    }
    threads.execute(() -> accept(server));
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "troupe-job-socket");
    thread.setDaemon(true);
    return thread;
  }

  private void accept(ServerSocketChannel server) {
    try (server) {
      while (true) {
        SocketChannel command = server.accept();
        try {
          threads.execute(() -> greet(new JobLink(command)));
        } catch (RejectedExecutionException tooMany) {
          command.close();
        }
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(JobSocket.class).debug("the socket for commands is closed", e);
    }
  }

  private void greet(JobLink link) {
    try (link) {
      link.heartbeat();
      serve(link);
    } catch (IOException | ExecutionException | InterruptedException | RuntimeException e) {
      LoggerFactory.getLogger(JobSocket.class).debug("a command's connection has ended", e);
    }
  }

  /** Until the connection ends, or a call fails. */
  void serve(JobLink link) throws IOException, ExecutionException, InterruptedException {
    while (true) {
      JobCall call = link.nextCall();
      link.heartbeat(); // the call may have waited while this node was frozen
      link.answer(answer(call, link));
    }
  }

  private Answer answer(JobCall call, JobLink link)
      throws IOException, ExecutionException, InterruptedException {
    List<String> names = call.names();
    return switch (call.kind()) {
      case INPUTS -> Answer.of(await(files.inputs(names)));
      case HEAD -> Answer.of(await(files.head(call.spec().get(), call.split().get())));
      case FETCH -> Answer.of(fetch(call));
      case WRITE -> {
        await(files.write(names.get(0), call.bytes()));
        yield Answer.of(JobCall.NO_BYTES);
      }
      case SUBMIT, STATUS, WHEN_ENDED, KILL -> askRegistry(call, link);
    };
  }

  private byte[] fetch(JobCall call) throws IOException, ExecutionException, InterruptedException {
    Path piece = Files.createTempFile(folder, "piece-", "");
    try {
      await(files.fetch(call.spec().get(), call.split().get(), call.bytes(), piece, bytes -> {}));
      if (Files.size(piece) > JobCall.MOST_BYTES) {
        throw new IOException("too large for one answer: " + call.split().get());
      }
      return Files.readAllBytes(piece);
    } finally {
      Files.deleteIfExists(piece);
    }
  }

  /** The request is repeated only while the command waits: no job may start after its Ctrl-C. */
  private Answer askRegistry(JobCall call, JobLink link)
      throws IOException, ExecutionException, InterruptedException {
    CompletableFuture<JobStatus> job = registry.ask(call).toCompletableFuture();
    long millis =
        call.kind() == JobCall.Kind.WHEN_ENDED ? WAITING_HEARTBEAT_MILLIS : HEARTBEAT_MILLIS;
    try {
      while (true) {
        try {
          return Answer.of(job.get(millis, TimeUnit.MILLISECONDS));
        } catch (TimeoutException notYet) {
          link.heartbeat();
        }
      }
    } catch (ExecutionException e) {
      // The registry deletes the files of a job that it refuses for good, so nobody may ask again.
      if (e.getCause() instanceof JobRefusedException refused && !refused.mayAskAgain()) {
        return Answer.refused(refused.getMessage());
      }
      throw e;
    } finally {
      job.cancel(false);
    }
  }

  private static <T> T await(CompletionStage<T> stage)
      throws ExecutionException, InterruptedException {
    return stage.toCompletableFuture().get();
  }

  /** An interrupt closes the channel that a thread waits at. */
  @Override
  public void close() {
    if (threads.isShutdown()) {
      return; // the folder may be that of the node's next start by now
    }
    threads.shutdownNow();
    try {
      Disk.deleteTree(folder);
    } catch (IOException e) {
      // The next start deletes it.
    }
  }
}
