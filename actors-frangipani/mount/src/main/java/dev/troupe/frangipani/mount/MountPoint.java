package dev.troupe.frangipani.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.net.Daemons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A local folder, and the mount of Frangipani that the kernel lists for it. */
public final class MountPoint {
  /** A mount's source is this, followed by the number of its process. */
  static final String SOURCE = "troupe-";

  private static final String HELPER = "fusermount3";
  private static final Path DEVICE = Path.of("/dev/fuse");
  private static final Pattern LINE =
      Pattern.compile(SOURCE + "(\\d{1,9}) (\\S+) fuse\\.troupe (?:.*,user_id=(\\d+))?.*");
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(5);
  private static final int MAX_LINKS = 40;

  /** The state of a folder. A mount is unresponsive while it is frozen, or its cluster is away. */
  public enum State {
    MOUNTED,
    UNRESPONSIVE,
    DEAD,
    UNMOUNTED
  }

  /** The lost changes that the mount has recorded. */
  public interface Losses {
    boolean isEmpty() throws IOException;

    /** Fails with the names of the lost files, unless a person has been told of all. */
    void requireTold() throws IOException;
  }

  private final Path folder;

  private MountPoint(Path folder) {
    this.folder = folder;
  }

  /**
   * Follows links without touching a mount, which may be dead or frozen.
   *
   * @throws IOException also if this machine has no FUSE
   */
  public static MountPoint of(Path given) throws IOException {
    requireHelper(System.getProperty("os.name"), System.getenv().getOrDefault("PATH", ""));
    Path path = given.toAbsolutePath();
    for (int links = 0; links < MAX_LINKS && path.getParent() != null; links++) {
      path = path.getParent().toRealPath().resolve(path.getFileName()).normalize();
      if (new MountPoint(path).process().isPresent() || !Files.isSymbolicLink(path)) {
        break;
      }
      path = path.resolveSibling(Files.readSymbolicLink(path));
    }
    return new MountPoint(path);
  }

  static void requireHelper(String system, String searchPath) throws IOException {
    if (!system.equals("Linux")) {
      throw new IOException("a mount needs Linux, with the package fuse3");
    } else if (Stream.of(searchPath.split(":"))
        .noneMatch(place -> Files.isExecutable(Path.of(place, HELPER)))) {
      throw new IOException(HELPER + " is missing: install the package fuse3");
    }
  }

  public Path folder() {
    return folder;
  }

  /** The process that has mounted the folder. It may be dead. */
  public Optional<Long> process() throws IOException {
    return processIn(mounts(), folder);
  }

  /** The account that has mounted the folder. */
  public Optional<Integer> owner() throws IOException {
    return lineIn(mounts(), folder).map(line -> line.group(3)).map(Integer::parseUnsignedInt);
  }

  private static String mounts() throws IOException {
    return new String(Files.readAllBytes(Path.of("/proc/self/mounts")), UTF_8);
  }

  static Optional<Long> processIn(String mounts, Path folder) {
    return lineIn(mounts, folder).map(line -> Long.valueOf(line.group(1)));
  }

  private static Optional<Matcher> lineIn(String mounts, Path folder) {
    return mounts
        .lines()
        .map(LINE::matcher)
        .filter(line -> line.matches() && unescape(line.group(2)).equals(folder.toString()))
        .reduce((below, above) -> above);
  }

  private static String unescape(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(
            code ->
                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
  }

  /** Clears a dead mount or makes the folder, and refuses one that cannot take a mount. */
  public void prepare() throws IOException {
    if (!Files.exists(DEVICE)) {
      throw new IOException(
          DEVICE
              + " is missing: install the package fuse3, run `modprobe fuse`, or pass the device to the container");
    } else if (!Files.isWritable(DEVICE)) {
      throw new IOException("this account may not use " + DEVICE + ", whose usual mode is 666");
    }
    Optional<Long> process = process();
    if (process.isPresent()) {
      if (!isDead()) {
        throw new IOException(folder + " is mounted already, by process " + process.get());
      }
      detach();
    }
    if (Files.notExists(folder)) {
      Files.createDirectory(folder);
    }
    try (Stream<Path> files = Files.list(folder)) {
      if (files.findAny().isPresent()) {
        throw new IOException(folder + " is not empty, and a mount would hide its files");
      }
    }
  }

  /** Makes a folder for the mount's own process, which must never touch the mount. */
  public Path prepareOutside(Path wanted) throws IOException {
    Path existing = wanted.toAbsolutePath();
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    if (existing.toRealPath().startsWith(folder)) {
      throw new IOException(wanted + " is inside the mount: choose a local folder");
    }
    Path made = Files.createDirectories(wanted).toRealPath();
    if (!Files.isWritable(made)) {
      throw new IOException("this account may not write in " + made);
    }
    return made;
  }

  /**
   * Has all changes written, unmounts, and waits for the end of the mount's process. False if that
   * was dead already.
   */
  public boolean unmount(Duration limit, Losses losses) throws IOException {
    long process =
        process().orElseThrow(() -> new IOException(folder + " is not a mount of Frangipani"));
    if (isDead()) {
      detach();
      return false;
    }
    try (ExitReport report = ExitReport.of(process)) {
      syncAndUnmount(process, limit, losses);
      report.await(limit);
    }
    return true;
  }

  private void syncAndUnmount(long process, Duration limit, Losses losses) throws IOException {
    try {
      sync(limit, losses);
      losses.requireTold();
      run(limit, HELPER, "-u");
    } catch (IOException e) {
      throw new IOException(
          "%s stays mounted: %s; `kill %s` ends the mount anyway"
              .formatted(folder, e.getMessage(), process),
          e);
    }
  }

  /** The first sync after a loss only reports it, which the records do better. */
  private void sync(Duration limit, Losses losses) throws IOException {
    try {
      run(limit, "sync");
    } catch (IOException e) {
      if (losses.isEmpty()) {
        throw e;
      }
      run(limit, "sync");
    }
  }

  /** Unmounts even if programs still use the folder. */
  void detach() throws IOException {
    run(Duration.ofMinutes(1), HELPER, "-uz");
  }

  /** The account that this process runs as. */
  public static int user() {
    return FuseDevice.user().uid();
  }

  private boolean isDead() throws IOException {
    return state() == State.DEAD;
  }

  public State state() throws IOException {
    if (process().isEmpty()) {
      return State.UNMOUNTED;
    }
    FuseDevice.user(); // loads the native code outside the time limit
    CompletableFuture<State> state = new CompletableFuture<>();
    // A frozen mount never answers the probe.
    Daemons.start(
        "fuse-probe",
        () -> state.complete(FuseDevice.isDisconnected(folder) ? State.DEAD : State.MOUNTED));
    return state
        .completeOnTimeout(State.UNRESPONSIVE, PROBE_LIMIT.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  private void run(Duration limit, String... command) throws IOException {
    List<String> words = new ArrayList<>(List.of(command));
    words.add(folder.toString());
    Process program = new ProcessBuilder(words).redirectErrorStream(true).start();
    try {
      if (!program.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException(command[0] + " has not ended in " + limit.toSeconds() + " s");
      } else if (program.exitValue() != 0) {
        throw new IOException(new String(program.getInputStream().readAllBytes(), UTF_8).strip());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(command[0] + " was interrupted", e);
    } finally {
      program.destroyForcibly();
    }
  }
}
