package dev.troupe.app.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.TextTable;
import dev.troupe.frangipani.FrangipaniException;
import dev.troupe.frangipani.mount.FuseMount;
import dev.troupe.frangipani.mount.MountPoint;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The process of {@code fs mount}: its start in the background, and its end at a signal. */
public final class MountProcess {
  /** Names the log of a process that {@link #detach} has started. */
  private static final String LOG = "troupe.mount.log";

  private static final Duration START_LIMIT = Duration.ofMinutes(2);

  private MountProcess() {}

  public static boolean isDetached() {
    return System.getProperty(LOG) != null;
  }

  /** Runs this command again in a session of its own, and returns its pid once it has mounted. */
  public static long detach(List<String> arguments, MountPoint point, Path log, Duration limit)
      throws IOException, InterruptedException {
    Process child =
        new ProcessBuilder(command(arguments, log))
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    long end = System.nanoTime() + START_LIMIT.plus(limit).toNanos();
    while (!point.process().equals(Optional.of(child.pid()))) {
      if (child.waitFor(50, TimeUnit.MILLISECONDS)) {
        String said = new String(Files.readAllBytes(log), UTF_8).strip();
        Files.delete(log);
        throw new CommandFailure(
            Math.max(ExitCode.FAILED, child.exitValue()), said.replaceFirst("^troupe: ", ""));
      } else if (System.nanoTime() - end > 0) {
        child.destroyForcibly();
        throw new IOException("the mount has not started in time: see " + log);
      }
    }
    return child.pid();
  }

  private static List<String> command(List<String> arguments, Path log) {
    List<String> words =
        new ArrayList<>(List.of("setsid", System.getProperty("java.home") + "/bin/java"));
    words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    words.addAll(
        List.of(
            "-D" + LOG + "=" + log,
            "-cp",
            System.getProperty("java.class.path"),
            "dev.troupe.app.Main"));
    words.addAll(arguments);
    return words;
  }

  /** Serves until an unmount or a signal, writes all changes, and closes the connection. */
  public static void serve(
      FsConnection connection,
      MountPoint point,
      FuseMount.Options options,
      MountLosses losses,
      Runnable onMounted)
      throws IOException {
    AtomicBoolean signalled = new AtomicBoolean();
    CompletableFuture<Integer> status = new CompletableFuture<>();
    try {
      FuseMount mount;
      try (connection) {
        mount = new FuseMount(connection.client(), point, options, MountProcess::log);
        connection.atSignal(
            () -> {
              signalled.set(true);
              Runtime.getRuntime().halt(status.join());
            });
        if (!isDetached()) {
          onMounted.run();
        }
        mount.serve(signalled::get);
      }
      losses.requireTold();
      mount.confirmWritten();
      deleteEmptyLog();
      status.complete(ExitCode.OK);
    } catch (IOException | FrangipaniException e) {
      if (!signalled.get()) {
        throw e;
      }
      log(e.getMessage()); // the JVM halts before the command could print it
    } finally {
      status.complete(ExitCode.FAILED);
    }
  }

  private static void deleteEmptyLog() throws IOException {
    if (isDetached() && new File(System.getProperty(LOG)).length() == 0) {
      Files.deleteIfExists(Path.of(System.getProperty(LOG)));
    }
  }

  static void log(String line) {
    System.err.println(logLine(line));
  }

  static String logLine(String text) {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + TextTable.encodable(text);
  }
}
