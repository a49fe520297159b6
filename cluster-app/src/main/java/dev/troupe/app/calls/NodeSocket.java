package dev.troupe.app.calls;

import dev.troupe.app.disk.Disk;
import dev.troupe.gfs.Gfs;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.child.ClassPath;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.slf4j.LoggerFactory;

/**
 * Serves an interface to the commands of this machine. It is a Unix domain socket in a folder that
 * only the node's user may enter.
 *
 * <p>It is only a short cut: whatever goes wrong, the connection ends, and the command asks again
 * over the data lane.
 */
public final class NodeSocket implements AutoCloseable {

  private static final long HEARTBEAT_MILLIS = 50;

  /** Once a call has outlasted the usual limit: it waits for a job's end, which may take hours. */
  private static final long WAITING_HEARTBEAT_MILLIS = 1_000;

  private static Long build;

  private final Path folder;
  private final Map<String, Method> methods = new HashMap<>();
  private final Function<Call, CompletionStage<?>> client;
  private final ExecutorService threads;

  private NodeSocket(
      Path folder, int connections, Class<?> api, Function<Call, CompletionStage<?>> client) {
    this.folder = folder;
    this.client = client;
    Stream.of(api.getMethods()).forEach(method -> methods.put(method.toString(), method));
    threads =
        new ThreadPoolExecutor(
            0,
            1 + connections,
            1,
            TimeUnit.MINUTES,
            new SynchronousQueue<>(),
            new Daemons("troupe-command-socket"));
  }

  /**
   * Listens at a {@link #path}, unless that is too long or takes no sockets. The caller has locked
   * the node's folder, so a socket that is there is left from an earlier start.
   *
   * @param connections further ones are turned away
   * @param client carries out the calls of the interface; its stage is cancelled when the command
   *     has gone
   */
  public static NodeSocket open(
      Path path, int connections, Class<?> api, Function<Call, CompletionStage<?>> client) {
    NodeSocket socket = new NodeSocket(path.getParent(), connections, api, client);
    try {
      socket.listen(path);
    } catch (IOException | UnsupportedOperationException e) {
      LoggerFactory.getLogger(NodeSocket.class)
          .info("Commands take longer to start: no socket in {}: {}", socket.folder, e.toString());
    }
    return socket;
  }

  /**
   * A command finds only a node of its own build. The name and the port keep it from another node
   * whose folder has the same path, as that of a node in a container may.
   */
  public static Path path(Path folder, String node, int httpPort) {
    CRC32 sum = new CRC32();
    sum.update(node.getBytes(StandardCharsets.UTF_8));
    sum.update(ByteBuffer.allocate(2 * Long.BYTES).putLong(httpPort).putLong(build()).flip());
    return folder.resolve(Long.toHexString(sum.getValue()));
  }

  /** A checksum of the jars that have the messages' classes. */
  static synchronized long build() {
    if (build == null) {
      CRC32 sum = new CRC32();
      for (Class<?> type : List.of(Call.class, JobSpec.class, Gfs.class)) {
        ClassPath.placeOf(type).filter(Files::isRegularFile).ifPresent(jar -> add(jar, sum));
      }
      build = sum.getValue();
    }
    return build;
  }

  private static void add(Path jar, CRC32 sum) {
    try (InputStream in = new CheckedInputStream(Files.newInputStream(jar), sum)) {
      byte[] piece = new byte[1 << 16]; // a whole jar would take megabytes of new pages, twice
      while (in.read(piece) >= 0) {}
    } catch (IOException beingReplaced) {
      sum.update(Long.toString(System.nanoTime()).getBytes(StandardCharsets.UTF_8));
    }
  }

  private void listen(Path path) throws IOException {
    Disk.deleteTree(folder);
    Files.createDirectory(folder, Disk.mode("rwx------"));
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      server.bind(UnixDomainSocketAddress.of(path));
    } catch (IOException e) {
      server.close();
      throw e;
    }
    threads.execute(() -> accept(server));
  }

  private void accept(ServerSocketChannel server) {
    try (server) {
      while (true) {
        SocketChannel command = server.accept();
        try {
          threads.execute(() -> greet(new Link(command)));
        } catch (RejectedExecutionException tooMany) {
          command.close();
        }
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(NodeSocket.class).debug("the socket for commands is closed", e);
    }
  }

  private void greet(Link link) {
    try (link) {
      link.heartbeat();
      serve(link);
    } catch (IOException | ExecutionException | InterruptedException | RuntimeException e) {
      LoggerFactory.getLogger(NodeSocket.class).debug("a command's connection has ended", e);
    }
  }

  /** Until the connection ends, or a call fails. */
  void serve(Link link) throws IOException, ExecutionException, InterruptedException {
    while (true) {
      Call call = link.nextCall(methods);
      link.heartbeat(); // the call may have waited while this node was frozen
      CompletableFuture<?> result = client.apply(call).toCompletableFuture();
      try {
        link.answer(call, await(result, link));
      } catch (ExecutionException e) {
        link.refuse(FinalRefusal.of(e.getCause()).orElseThrow(() -> e));
      } finally {
        result.cancel(false);
      }
    }
  }

  /** The request is repeated only while the command waits: no job may start after its Ctrl-C. */
  private static Object await(CompletableFuture<?> result, Link link)
      throws IOException, ExecutionException, InterruptedException {
    long quickBeats = SocketClient.LIMITS.answer().toMillis() / HEARTBEAT_MILLIS;
    for (long beats = 0; ; beats++) {
      try {
        return result.get(
            beats <= quickBeats ? HEARTBEAT_MILLIS : WAITING_HEARTBEAT_MILLIS,
            TimeUnit.MILLISECONDS);
      } catch (TimeoutException notYet) {
        link.heartbeat();
      }
    }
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
