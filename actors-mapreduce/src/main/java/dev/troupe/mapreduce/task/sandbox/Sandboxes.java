package dev.troupe.mapreduce.task.sandbox;

import dev.troupe.mapreduce.owner.JobOwner;
import dev.troupe.net.users.Users;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a node's sandboxes, and knows whether it can. Safe for all threads. */
public final class Sandboxes {

  /** The trouble until the first trial has ended. */
  public static final String UNTRIED = "its sandbox has not been tried yet";

  private static final Logger LOG = LoggerFactory.getLogger(Sandboxes.class);
  private static final Duration TRIAL_LIMIT = Duration.ofSeconds(60);

  /** So an operator who installs bubblewrap need not restart the node. */
  private static final Duration TRY_AGAIN = Duration.ofSeconds(10);

  /**
   * Takes much of the kernel out of a task's reach. It needs bubblewrap 0.8 and a writable
   * /proc/sys, which a container lacks.
   */
  private static final String NO_NESTING = "--disable-userns";

  private final SandboxSettings settings;
  private final Path root;
  private final Users users;
  private final Executor blocking;
  private final AtomicBoolean trying = new AtomicBoolean();
  private volatile String trouble = UNTRIED;
  private volatile long triedNanos = System.nanoTime() - TRY_AGAIN.toNanos();
  private volatile boolean forbidsNesting;

  /** The root is the worker's folder. No file outside it is handed to a task. */
  public Sandboxes(SandboxSettings settings, Path root, Users users, Executor blocking) {
    this.settings = settings;
    this.root = root;
    this.users = users;
    this.blocking = blocking;
  }

  /** Whether some user's tasks would need one. Until then bubblewrap is never started. */
  public boolean areWanted() {
    return users.hasWriterOf(JobOwner.SYSTEM);
  }

  /** Why the node can make none; empty if it can. It does not wait for the trial that it begins. */
  public String trouble() {
    if (!trouble.isEmpty()
        && System.nanoTime() - triedNanos >= TRY_AGAIN.toNanos()
        && areWanted()
        && trying.compareAndSet(false, true)) {
      blocking.execute(this::tryOne);
    }
    return trouble;
  }

  private void tryOne() {
    String found = UNTRIED;
    try {

      Path home = Path.of(System.getProperty("java.home"));
      List<String> java = List.of(home.resolve("bin/java").toString(), "-Xmx16m", "-version");
      try {
        forbidsNesting = true;
        run(command(false, List.of(), List.of(), java));
      } catch (IOException refused) {
        forbidsNesting = false;
        run(command(false, List.of(), List.of(), java));
        LOG.info("Tasks of users' jobs can make namespaces of their own: {} fails", NO_NESTING);
      }
      found = "";
    } catch (IOException | RuntimeException e) {
      found = Objects.requireNonNullElse(e.getMessage(), e.toString());
      if (!found.equals(trouble)) {
        LOG.warn("This node takes no tasks of users' jobs: {}", found);
      }
    } finally {
      trouble = found;
      triedNanos = System.nanoTime();
      trying.set(false);
    }
  }

  /** The command's output must fit into a pipe. */
  private static void run(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    Process process = builder.start();
    try (InputStream printed = process.getInputStream()) {
      if (!process.waitFor(TRIAL_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IOException("bubblewrap has not started a JVM within a minute");
      }
      String text = new String(printed.readNBytes(printed.available()), StandardCharsets.UTF_8);
      if (process.exitValue() != 0) {
        throw new IOException(
            "bubblewrap fails (%s); allow the node's account to make user namespaces"
                .formatted(text.lines().findFirst().orElse("").replaceFirst("[,.] .*", "")));
      }

    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the node stops", e);
    } finally {
      process.destroyForcibly();
    }
  }

  private String program() throws IOException {
    String path = "/usr/bin:" + System.getenv().getOrDefault("PATH", "");
    return Stream.of(path.split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder).resolve(settings.program()))
        .filter(file -> file.isAbsolute() && Files.isExecutable(file))
        .findFirst()
        .orElseThrow(
            () ->
                new IOException(
                    settings.program() + " is missing; install bubblewrap, which needs Linux"))
        .toString();
  }

  /** Whether the tasks of this user may use the network. */
  public boolean allowsNetwork(String user) {
    return users.named(user).mayWrite(JobOwner.NETWORK);
  }

  /** A task has the node's uid, so with the network it could pass for a node or its owner. */
  public boolean isNetworkUnsafe() {
    return settings.accountIsProof();
  }

  /** Makes the folders of one sandbox in a new folder, which no other account can enter. */
  public Sandbox create(Path folder, boolean network) throws IOException {
    return new Sandbox(this, root.toRealPath(), folder, network);
  }

  /**
   * Without --die-with-parent, which would end a JVM with the thread that has started it, and
   * without --new-session, since the node suspends and kills its process group.
   */
  List<String> command(boolean network, List<String> mounts, List<Path> ofJvm, List<String> inside)
      throws IOException {
    List<String> command = new ArrayList<>(List.of(program(), "--unshare-all", "--unshare-user"));
    command.addAll(List.of("--cap-drop", "ALL", "--proc", "/proc", "--dev", "/dev"));
    if (forbidsNesting) {
      command.add(NO_NESTING);
    }
    if (network) {
      command.add("--share-net");
    }
    command.addAll(mounts);
    List<Path> needed = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"))));
    needed.addAll(ofJvm);
    command.addAll(SystemView.options(settings, needed));
    // Both are in memory, where no budget would count what a task writes.
    command.addAll(List.of("--remount-ro", "/dev", "--remount-ro", "/", "--"));
    command.addAll(inside);
    return command;
  }
}
