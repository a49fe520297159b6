package dev.troupe.frangipani.nio;

import dev.troupe.frangipani.TestVolume;
import dev.troupe.net.Daemons;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a new directory, as two workstations see it. All tests share one volume. */
@Timeout(300)
abstract class TwoWorkstations {
  private static final class Shared implements AutoCloseable {
    final Path folder = Files.createTempDirectory("frangipani-nio");
    final TestVolume volume = new TestVolume(folder, "");
    final FileSystem one = FrangipaniFileSystem.over(volume.mount());
    final FileSystem other = FrangipaniFileSystem.over(volume.mount());

    Shared() throws IOException {}

    @Override
    public void close() throws IOException {
      try (volume;
          one) {
        other.close();
      }
      PathUtils.deleteDirectory(folder);
    }
  }

  @RegisterExtension final BeforeEachCallback mounts = this::prepare;

  @TempDir Path local;
  TestVolume volume;
  Path here;
  Path there;

  private void prepare(ExtensionContext context) throws IOException {
    Shared shared =
        context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(Shared.class);
    volume = shared.volume;
    here = Files.createTempDirectory(shared.one.getPath("/"), "test");
    there = shared.other.getPath(here.toString());
  }

  /** Of the test's directory, through one of the three nodes. */
  URI uri(int node) {
    return URI.create("frangipani://127.0.0.1:" + volume.nodes().get(node).port() + here);
  }

  static <T> Future<T> inBackground(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Daemons("test").newThread(task).start();
    return task;
  }

  /** The value as text, or the class of the exception. */
  static String outcome(Callable<?> work) {
    try {
      return String.valueOf(work.call());
    } catch (Exception e) {
      return e.getClass().getName();
    }
  }

  /** Kind and content of all below a directory. */
  static Map<String, String> tree(Path root) throws IOException {
    Map<String, String> tree = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.toList()) {
        tree.put(root.relativize(path).toString(), content(path));
      }
    }
    return tree;
  }

  private static String content(Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      return "link to " + Files.readSymbolicLink(path);
    }
    return Files.isDirectory(path)
        ? "directory"
        : Files.getAttribute(path, "unix:nlink")
            + " names, "
            + Arrays.hashCode(Files.readAllBytes(path));
  }
}
