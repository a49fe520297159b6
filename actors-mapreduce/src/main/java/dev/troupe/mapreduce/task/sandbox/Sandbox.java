package dev.troupe.mapreduce.task.sandbox;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.scratch.FileBytes;
import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.MapTask;
import dev.troupe.mapreduce.task.ReduceResult;
import dev.troupe.mapreduce.task.ReduceTask;
import dev.troupe.mapreduce.task.ReduceTask.Segment;
import dev.troupe.mapreduce.task.TaskStatus;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.mapreduce.task.output.OutputRing;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.skipped.SkippedRecords;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of one sandboxed JVM. Its mounts are fixed when it starts, and it runs many tasks, so
 * each task's files come in as hard links and its output leaves by a rename.
 *
 * <pre>
 * /in           read only: the task's input, and the job's jars and side files
 * /troupe-task  the task's own folder, emptied after each task
 * /tmp          temporary files, also as /dev/shm and /var/tmp
 * </pre>
 */
public final class Sandbox {

  /** The JVM's working folder. Not /tmp itself, below which the class path may be mounted. */
  public static final Path TEMPORARY = Path.of("/tmp/task");

  public static final Path STATUS = Path.of("/run/status");
  public static final Path SOCKET = Path.of("/run/socket");

  private static final Path ROOT = Path.of("/");

  /** No installation may lie below it: emptying it would take the class path's mounts away. */
  private static final Path WORK = Path.of("/troupe-task");

  private static final Path INPUT = Path.of("/in/input");
  private static final Path SIDE_FILES = Path.of("/in/files");
  private static final Path JARS = Path.of("/in/jars");
  private static final Path TRASH = Path.of("/trash");

  private final Sandboxes sandboxes;
  private final Path root;
  private final Path folder;
  private final boolean network;
  private final RandomAccessFile status;

  private Set<String> mountPoints;
  private String job = "";
  private Optional<Path> jar = Optional.empty();
  private volatile Optional<OutputRing> ring = Optional.empty();

  Sandbox(Sandboxes sandboxes, Path root, Path folder, boolean network) throws IOException {
    this.sandboxes = sandboxes;
    this.root = root;
    this.folder = folder;
    this.network = network;
    for (Path inside : List.of(INPUT, WORK, TEMPORARY, TRASH, STATUS.getParent())) {
      Files.createDirectories(outside(inside));
    }
    status =
        new RandomAccessFile(
            Files.write(outside(STATUS), new byte[TaskStatus.BYTES]).toFile(), "rw");
  }

  private Path outside(Path inside) {
    return folder.resolve(ROOT.relativize(inside));
  }

  public boolean hasNetwork() {
    return network;
  }

  /** Makes the builder run its JVM in here. */
  public void confine(ProcessBuilder jvm, List<Path> ofJvm, Path socket) throws IOException {
    List<String> mounts = new ArrayList<>();
    for (Path inside : List.of(WORK, TEMPORARY.getParent(), STATUS)) {
      mounts.addAll(List.of("--bind", outside(inside).toString(), inside.toString()));
    }
    for (String alias : List.of("/dev/shm", "/var/tmp")) {
      mounts.addAll(List.of("--bind", outside(TEMPORARY).toString(), alias));
    }
    mounts.addAll(List.of("--ro-bind", outside(INPUT.getParent()).toString(), "/in"));
    mounts.addAll(List.of("--ro-bind", socket.toString(), SOCKET.toString()));
    mounts.addAll(List.of("--chdir", TEMPORARY.toString()));
    jvm.command(sandboxes.command(network, mounts, ofJvm, jvm.command()));
    jvm.directory(folder.toFile()).environment().put("HOME", TEMPORARY.toString());
  }

  /** A copy of the status. A mapped file that the task shortens would crash the node's thread. */
  public TaskStatus status() {
    byte[] bytes = new byte[TaskStatus.BYTES];
    synchronized (status) {
      try {
        status.seek(0);
        status.readFully(bytes);
      } catch (IOException shortenedOrClosed) {
        // It then shows no progress.
      }
    }
    return new TaskStatus(ByteBuffer.wrap(bytes));
  }

  /** Hands a task its files, and returns it as the JVM sees it. */
  public MapTask enter(MapTask task) throws IOException {
    JobSpec spec = enter(task.id(), task.job(), task.jar());
    Path input = link(task.input(), INPUT.resolve(task.input().getFileName()));
    return new MapTask(
        task.id(), spec, task.split(), input, task.head(), task.skip(), WORK, jarInside());
  }

  public ReduceTask enter(ReduceTask task) throws IOException {
    JobSpec spec = enter(task.id(), task.job(), task.jar());
    Map<Path, Path> linked = new HashMap<>();
    List<Segment> segments = new ArrayList<>();
    for (Segment one : task.segments()) {
      if (!linked.containsKey(one.file())) {
        linked.put(one.file(), link(one.file(), INPUT.resolve("segments-" + linked.size())));
      }
      segments.add(new Segment(one.map(), linked.get(one.file()), one.offset(), one.length()));
    }
    OutputRing own = OutputRing.in(task.folder());
    if (own.exists()) {
      link(own.path(), OutputRing.in(WORK).path());
      ring = Optional.of(own);
    }
    return new ReduceTask(task.id(), spec, segments, task.skip(), WORK, jarInside());
  }

  private JobSpec enter(AttemptId id, JobSpec spec, Optional<Path> ownJar) throws IOException {
    if (mountPoints == null) {
      mountPoints = namesIn(TEMPORARY.getParent());
    }
    synchronized (status) {
      byte[] bytes = new byte[TaskStatus.BYTES];
      new TaskStatus(ByteBuffer.wrap(bytes)).reset();
      status.seek(0);
      status.write(bytes);
    }
    if (!ownJar.equals(jar)) {
      Folders.delete(outside(JARS));
      if (ownJar.isPresent()) {
        linkAll(ownJar.get().getParent(), JARS, 1, file -> file.toString().endsWith(".jar"));
      }
      jar = ownJar;
    }
    Optional<Path> sideFiles = SideFiles.folder(new Parameters(spec.parameters()));
    if (!id.job().equals(job)) {
      forget(job);
      if (sideFiles.filter(Files::isDirectory).isPresent()) {
        linkAll(sideFiles.get(), SIDE_FILES, Integer.MAX_VALUE, file -> true);
      }
      job = id.job();
    }
    return sideFiles.isPresent() ? SideFiles.in(SIDE_FILES, spec) : spec;
  }

  private Optional<Path> jarInside() {
    return jar.map(file -> JARS.resolve(file.getFileName()));
  }

  private void linkAll(Path from, Path inside, int depth, Predicate<Path> wanted)
      throws IOException {
    Path real = from.toRealPath();
    if (!real.startsWith(root)) {
      throw new IOException(from + " is not the worker's");
    }
    Files.createDirectories(outside(inside));
    try (Stream<Path> all = Files.walk(real, depth)) {
      for (Path file : all.skip(1).filter(wanted).toList()) {
        Path to = inside.resolve(real.relativize(file));
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
          Files.createDirectory(outside(to));
        } else {
          link(file, to);
        }
      }
    }
  }

  private Path link(Path file, Path inside) throws IOException {
    Files.createLink(outside(inside), file);
    return inside;
  }

  /** Lets the task notice that the worker has given up its ring. */
  public void watchRing() throws IOException {
    if (ring.filter(own -> !own.exists()).isPresent()) {
      Files.deleteIfExists(outside(OutputRing.in(WORK).path()));
    }
  }

  /** Brings the output that the JVM has named into the task's folder. */
  public MapResult leave(MapTask task, MapResult result) throws IOException {
    int partitions = task.job().reducers();
    if (result.lengths().size() != partitions
        || result.lengths().stream().anyMatch(length -> length < 0)) {
      throw new IOException("its output does not have " + partitions + " partitions");
    }
    takeSkipped(task.folder());
    return new MapResult(take(result.output(), task.folder()), result.lengths(), result.counters());
  }

  public ReduceResult leave(ReduceTask task, ReduceResult result) throws IOException {
    boolean hasUsedRing = ring.isPresent() && result.output().equals(OutputRing.in(WORK).path());
    Path output = hasUsedRing ? ring.get().path() : take(result.output(), task.folder());
    takeSkipped(task.folder());
    return new ReduceResult(output, result.length(), result.counters());
  }

  private void takeSkipped(Path taskFolder) throws IOException {
    Path list = outside(SkippedRecords.fileIn(WORK));
    if (Files.exists(list, LinkOption.NOFOLLOW_LINKS)) {
      UntrustedFiles.take(list, SkippedRecords.fileIn(taskFolder), outside(TRASH));
    }
  }

  private Path take(Path named, Path taskFolder) throws IOException {
    if (!WORK.equals(named.getParent()) || !named.normalize().equals(named)) {
      throw new IOException("its output is not in its folder");
    }
    Path output = taskFolder.resolve("output");
    UntrustedFiles.take(outside(named), output, outside(TRASH));
    return output;
  }

  /** Removes what a task has had and made. */
  public void clear() throws IOException {
    ring = Optional.empty();
    for (Path inside : List.of(INPUT, WORK, TRASH)) {
      UntrustedFiles.empty(outside(inside), outside(TRASH));
    }
  }

  /** Removes the side files of this job, if it is the last that has run here. */
  public void forget(String ended) throws IOException {
    if (job.equals(ended)) {
      job = "";
      Folders.delete(outside(SIDE_FILES));
    }
  }

  /** Removes the jars and side files of the last job. */
  public void forgetJob() throws IOException {
    forget(job);
    jar = Optional.empty();
    Folders.delete(outside(JARS));
  }

  /** Whether its tasks have left no temporary file. */
  public boolean isClean() {
    return namesIn(TEMPORARY).isEmpty() && namesIn(TEMPORARY.getParent()).equals(mountPoints);
  }

  private Set<String> namesIn(Path inside) {
    String[] names = outside(inside).toFile().list();
    return names == null ? Set.of("unreadable") : Set.copyOf(List.of(names));
  }

  /** Counts what the JVM can write. The job's folder has its input. */
  public FileBytes bytes() {
    FileBytes bytes = new FileBytes();
    Stream.of(WORK, TEMPORARY.getParent(), STATUS.getParent())
        .forEach(inside -> bytes.addFolder(outside(inside)));
    return bytes;
  }

  /** Deletes all its files, once the JVM has ended. */
  public void close() throws IOException {
    status.close();
    UntrustedFiles.delete(folder);
  }
}
