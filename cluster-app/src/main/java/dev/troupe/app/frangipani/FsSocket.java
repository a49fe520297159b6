package dev.troupe.app.frangipani;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.app.OwnThread;
import dev.troupe.app.calls.NodeSocket;
import dev.troupe.app.calls.SocketClient;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.frangipani.FrangipaniClient;
import dev.troupe.frangipani.FrangipaniSettings;
import dev.troupe.frangipani.nio.FrangipaniFileSystem;
import dev.troupe.net.restore.RestoreGate;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.commons.io.function.IOBiFunction;
import org.apache.pekko.Done;
import org.apache.pekko.util.ByteString;
import org.slf4j.LoggerFactory;

/**
 * The {@link NodeSocket} for the commands of {@code fs} that only read. Its workstation unmounts
 * when a command ends: if the node died with locks, others would have to wait for its lease.
 */
final class FsSocket implements FsReads, AutoCloseable {

  /** These two keep large folders and files out of the node's heap. */
  static final int MAX_ENTRIES = 1_000;

  static final int SMALL_FILE = 256 << 10;

  /** For a command that is killed, or waits for its reader. */
  private static final Duration LINGER = Duration.ofMillis(500);

  /** The other nodes may be stopping too, and then nobody answers. */
  private static final Duration UNMOUNT_LIMIT = Duration.ofSeconds(1);

  private static final int MAX_CONNECTIONS = 4;

  private final Supplier<FrangipaniClient> mount;
  private final NodeSocket socket;

  // Guarded by this.
  private FrangipaniFileSystem files;
  private int running;
  private long ended;

  private volatile CompletableFuture<Void> unmounted = CompletableFuture.completedFuture(null);

  FsSocket(NodeSettings node, Supplier<FrangipaniClient> mount, BooleanSupplier isClosed) {
    this.mount = mount;
    this.socket =
        NodeSocket.open(
            path(node.data(), node.name(), node.httpPort()),
            MAX_CONNECTIONS,
            FsReads.class,
            call ->
                isClosed.getAsBoolean()
                    ? CompletableFuture.failedFuture(new IOException(RestoreGate.WHY))
                    : (CompletionStage<?>) call.on(this));
  }

  /** The least cache, as it lives for moments; and no call outlasts its command's timeout. */
  static FrangipaniSettings settings(Config config) {
    Map<String, Object> own =
        Map.of(
            "cache",
            "8 MiB",
            "max-locks",
            MAX_ENTRIES * 2,
            "time-limit",
            SocketClient.LIMITS.answer());
    return FrangipaniSettings.of(
        ConfigFactory.parseMap(own).atPath("troupe.frangipani.workstation").withFallback(config));
  }

  static Path path(Path data, String node, int httpPort) {
    return NodeSocket.path(data.resolve("fs-socket"), node, httpPort);
  }

  @Override
  public CompletionStage<List<String>> find(String path) {
    return answer(
        path,
        (entries, at) -> entries.find(at, NOFOLLOW_LINKS).map(Object::toString).stream().toList());
  }

  @Override
  public CompletionStage<String> stat(String path) {
    return answer(path, (entries, at) -> entries.stat(at).toString());
  }

  @Override
  public CompletionStage<List<String>> list(String path) {
    return answer(
        path,
        (entries, at) -> {
          // A folder's size is the number of its entries.
          if (FileTrees.find(at).filter(FsSocket::isLargeFolder).isPresent()) {
            throw new IOException(at + " has too many entries for the socket");
          }
          List<String> all = new ArrayList<>();
          entries.list(at, entry -> all.add(entry.toString()));
          return all;
        });
  }

  private static boolean isLargeFolder(BasicFileAttributes file) {
    return file.isDirectory() && file.size() > MAX_ENTRIES;
  }

  @Override
  public CompletionStage<ByteString> read(String path) {
    return answer(
        path,
        (entries, at) -> {
          // One read, which is atomic. A short one has reached the end.
          byte[] bytes = new byte[(int) Math.min(Files.size(at), SMALL_FILE) + 1];
          try (InputStream in = Files.newInputStream(at)) {
            int length = Math.max(0, in.read(bytes));
            if (length == bytes.length) {
              throw new IOException(at + " is too large for the socket, or grows");
            }
            return ByteString.fromArrayUnsafe(bytes, 0, length);
          }
        });
  }

  private <T> CompletionStage<T> answer(String path, IOBiFunction<Entries, Path, T> reading) {
    FrangipaniFileSystem mounted = begin();
    try {
      return CompletableFuture.completedFuture(
          reading.apply(new Entries(mounted.client()), mounted.getPath(path).toAbsolutePath()));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    } finally {
      end();
    }
  }

  private synchronized FrangipaniFileSystem begin() {
    if (files == null) {
      files = FrangipaniFileSystem.over(mount.get());
    }
    running++;
    return files;
  }

  private synchronized void end() {
    running--;
    long call = ++ended;
    CompletableFuture.delayedExecutor(LINGER.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> leaveIfLast(call));
  }

  private synchronized void leaveIfLast(long call) {
    if (call == ended) {
      leave();
    }
  }

  @Override
  public synchronized CompletionStage<Done> leave() {
    if (running == 0) {
      unmount();
    }
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  private synchronized void unmount() {
    FrangipaniFileSystem mounted = files;
    files = null;
    if (mounted != null) {
      unmounted = CompletableFuture.runAsync(() -> close(mounted), OwnThread::execute);
    }
  }

  private static void close(FrangipaniFileSystem mounted) {
    try {
      mounted.close();
    } catch (IOException | RuntimeException e) {
      LoggerFactory.getLogger(FsSocket.class).debug("the workstation's lease has to run out", e);
    }
  }

  @Override
  public void close() {
    socket.close();
    unmount();
    unmounted.completeOnTimeout(null, UNMOUNT_LIMIT.toMillis(), TimeUnit.MILLISECONDS).join();
  }
}
