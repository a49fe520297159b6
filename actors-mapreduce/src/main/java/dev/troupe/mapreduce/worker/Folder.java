package dev.troupe.mapreduce.worker;

import dev.troupe.mapreduce.task.AttemptId;
import dev.troupe.mapreduce.task.MapResult;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.child.Folders;
import dev.troupe.net.Hashes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A worker's files. Each job has a folder with its running attempts and with the output of the map
 * tasks that ran here. That output outlives the worker's process. All methods block.
 */
final class Folder {

  private static final String RUNNING = "attempts";
  private static final String OUTPUTS = "outputs";
  private static final String OUTPUT = "output";
  private static final String LENGTHS = "lengths";

  /** Nearly any name can be a job's id, so this tells its folder from somebody else's. */
  private static final String MARK = ".troupe-job";

  private static final Pattern ATTEMPT = Pattern.compile("(map|reduce)-\\d{5,}-\\d+");
  private static final Pattern MAP_ATTEMPT = Pattern.compile("map-(\\d{1,9})-(\\d{1,9})");

  /** A range of a file. */
  record Partition(Path file, long start, long length) {}

  private final Path root;

  Folder(Path root) {
    this.root = root;
  }

  private Path job(String job) {
    return root.resolve(job);
  }

  Path jar(String job) throws IOException {
    return marked(job).resolve("job.jar");
  }

  private Path marked(String job) throws IOException {
    return Files.createDirectories(job(job).resolve(MARK)).getParent();
  }

  private static String name(AttemptId attempt) {
    return attempt.task() + "-" + attempt.attempt();
  }

  private Path running(AttemptId attempt) {
    return job(attempt.job()).resolve(RUNNING).resolve(name(attempt));
  }

  private Path kept(AttemptId attempt) {
    return job(attempt.job()).resolve(OUTPUTS).resolve(name(attempt));
  }

  /** A new, empty folder for an attempt. */
  Path begin(AttemptId attempt) throws IOException {
    marked(attempt.job());
    Path folder = running(attempt);
    Folders.delete(folder);
    return Files.createDirectories(folder);
  }

  /** From now on the output of a map task can be read, also after a restart. */
  void keep(AttemptId attempt, MapResult result) throws IOException {
    Path kept = kept(attempt);
    Path ready = running(attempt).resolve(OUTPUTS);
    Folders.delete(kept);
    Files.createDirectories(ready);
    Files.createDirectories(kept.getParent());
    Files.move(result.output(), ready.resolve(OUTPUT));
    Files.write(ready.resolve(LENGTHS), lengths(result.lengths()));
    Files.move(ready, kept, StandardCopyOption.ATOMIC_MOVE);
  }

  /**
   * Their number, each of them, and a checksum: nobody else knows that a partition is not empty.
   */
  private static byte[] lengths(List<Long> lengths) {
    ByteBuffer bytes = ByteBuffer.allocate(2 * Integer.BYTES + lengths.size() * Long.BYTES);
    bytes.putInt(lengths.size());
    lengths.forEach(bytes::putLong);
    return bytes.putInt(Hashes.crc32c(bytes.array(), 0, bytes.position())).array();
  }

  /** The file with a map task's output. Does not block. */
  Path output(AttemptId attempt) {
    return kept(attempt).resolve(OUTPUT);
  }

  /**
   * Gives a map task's output a second name, under which it stays whatever becomes of this folder.
   * A folder of the same path on another machine lacks the file, as an attempt runs on one node.
   *
   * @throws IOException if it is missing, on another file system, or not this user's to read
   */
  void link(AttemptId attempt, Path link) throws IOException {
    if (!Files.isReadable(output(attempt))) {
      throw new IOException(output(attempt) + " cannot be read");
    }
    Files.createLink(link, output(attempt));
  }

  /**
   * Where one partition of a map task's output is.
   *
   * @throws IOException if this worker does not have it, or not whole
   */
  Partition partition(AttemptId attempt, int partition) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(kept(attempt).resolve(LENGTHS)));
    int partitions = bytes.limit() < Integer.BYTES ? 0 : bytes.getInt();
    long end = Integer.BYTES + (long) partitions * Long.BYTES;
    boolean sound =
        bytes.limit() == end + Integer.BYTES
            && bytes.getInt((int) end) == Hashes.crc32c(bytes.array(), 0, (int) end);
    if (partition < 0 || partition >= partitions || !sound) {
      throw new IOException("the output of " + attempt + " has no partition " + partition);
    }
    long start = 0;
    for (int i = 0; i < partition; i++) {
      start += bytes.getLong();
    }
    Partition found = new Partition(output(attempt), start, bytes.getLong());
    if (Files.size(found.file()) < start + found.length()) {
      throw new IOException("the output of " + attempt + " is cut off");
    }
    return found;
  }

  /**
   * Reads from this offset in the partition until it ends or the buffer is full; tells how much.
   */
  int read(Partition partition, long offset, ByteBuffer into) throws IOException {
    int count = (int) Math.max(0, Math.min(into.remaining(), partition.length() - offset));
    ByteBuffer bytes = into.slice(into.position(), count);
    if (count > 0) {
      try (FileChannel file = FileChannel.open(partition.file())) {
        while (bytes.hasRemaining()) {
          if (file.read(bytes, partition.start() + offset + bytes.position()) < 0) {
            throw new IOException(partition.file() + " is cut off");
          }
        }
      }
    }
    into.position(into.position() + count);
    return count;
  }

  /** The map attempts of these jobs whose output is here. */
  List<AttemptId> outputs(List<String> jobs) throws IOException {
    List<AttemptId> found = new ArrayList<>();
    for (String job : jobs) {
      Path outputs = job(job).resolve(OUTPUTS);
      for (String name : Files.isDirectory(outputs) ? names(outputs) : List.<String>of()) {
        Matcher map = MAP_ATTEMPT.matcher(name);
        if (map.matches()) {
          TaskId task = TaskId.map(Integer.parseInt(map.group(1)));
          found.add(new AttemptId(job, task, Integer.parseInt(map.group(2))));
        }
      }
    }
    return found;
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }

  /** What is left of an attempt that has ended; the output that was kept of it stays. */
  void end(AttemptId attempt) throws IOException {
    Folders.delete(running(attempt));
  }

  /** Nobody needs the output of this attempt. */
  void drop(AttemptId attempt) throws IOException {
    end(attempt);
    Folders.delete(kept(attempt));
  }

  void dropJob(String job) throws IOException {
    // The mark goes last, so that the next start knows what a crash leaves here.
    for (String name : Files.isDirectory(job(job)) ? names(job(job)) : List.<String>of()) {
      if (!name.equals(MARK)) {
        Folders.delete(job(job).resolve(name));
      }
    }
    Folders.delete(job(job));
  }

  /** After a start: no attempt runs. Tells the jobs of which something is there. */
  List<String> restart() throws IOException {
    Files.createDirectories(root);
    List<String> jobs = names(root).stream().filter(this::isJob).toList();
    for (String job : jobs) {
      Folders.delete(marked(job).resolve(RUNNING));
    }
    return jobs;
  }

  /** A folder without the mark is a job's too, if it has attempts. */
  private boolean isJob(String name) {
    return Files.exists(job(name).resolve(MARK))
        || Stream.of(RUNNING, OUTPUTS)
            .map(part -> job(name).resolve(part).toFile().list())
            .filter(Objects::nonNull)
            .flatMap(Stream::of)
            .anyMatch(ATTEMPT.asMatchPredicate());
  }
}
