package dev.troupe.mapreduce.task.child;

import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.TaskStatus;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A child JVM as its node sees it. It runs one task at a time. */
final class ChildProcess {

  private static final int LONGEST_TEXT = 8 << 10;
  private static final int MOST_SECONDS_TO_DIE = 10;

  private final Process process;
  private final Path statusFile;
  private final Path errorFile;
  private final TaskStatus status;
  private final Frames.Writer<ChildOrder> orders;
  private final Frames.Reader<ChildAnswer> answers;
  private volatile boolean listening;

  private ChildProcess(Process process, Path statusFile, Path errorFile, TaskStatus status) {
    this.process = process;
    this.statusFile = statusFile;
    this.errorFile = errorFile;
    this.status = status;
    orders = new Frames.Writer<>(process.getOutputStream(), ChildOrder.class);
    answers = new Frames.Reader<>(process.getInputStream(), ChildAnswer.class);
  }

  /** Starts a JVM whose own files are in this folder, with this name. */
  static ChildProcess start(JobSpec job, List<Path> classes, Path folder, String name)
      throws IOException {
    Path statusFile = folder.resolve(name + ".status");
    Path errorFile = folder.resolve(name + ".err");
    Files.write(statusFile, new byte[TaskStatus.BYTES]);
    TaskStatus status;
    try (FileChannel file =
        FileChannel.open(statusFile, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      status = new TaskStatus(file.map(FileChannel.MapMode.READ_WRITE, 0, TaskStatus.BYTES));
    }
    ProcessBuilder builder = new ProcessBuilder(ChildCommand.of(job, classes, statusFile));
    builder.environment().keySet().retainAll(ChildCommand.ENVIRONMENT);
    builder.directory(folder.toFile()).redirectError(errorFile.toFile());
    return new ChildProcess(builder.start(), statusFile, errorFile, status);
  }

  TaskStatus status() {
    return status;
  }

  /** Has a task run, and waits for its end. Fails if the process ends, or talks nonsense. */
  ChildAnswer run(ChildOrder order) throws IOException {
    status.reset();
    orders.write(order);
    listening = true;
    ChildAnswer answer = answers.read();
    listening = false;
    return answer;
  }

  /** Asks it to tell where it is, and to end; false if it cannot be asked. */
  boolean giveUp(ChildOrder order) {
    if (!listening) {
      return false;
    }
    try {
      orders.write(order);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Bytes that the JVM itself has printed, or user code past {@code System.out}. */
  long errorBytes() {
    return errorFile.toFile().length();
  }

  /** The end of that. The JVM may go on printing faster than anybody reads. */
  String errorText() {
    try (FileChannel file = FileChannel.open(errorFile, StandardOpenOption.READ)) {
      ByteBuffer bytes = ByteBuffer.allocate(LONGEST_TEXT);
      long from = Math.max(0, file.size() - LONGEST_TEXT);
      while (bytes.hasRemaining() && file.read(bytes, from + bytes.position()) >= 0) {}
      return new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8).strip();
    } catch (IOException e) {
      return "";
    }
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Ends it at once, with all processes that it has started. */
  void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  /** Waits for its end, which somebody has caused; its exit code, or -1 if it does not end. */
  int awaitEnd() {
    try {
      return process.waitFor(MOST_SECONDS_TO_DIE, TimeUnit.SECONDS) ? process.exitValue() : -1;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return -1;
    }
  }

  /** Ends it if it still lives, and deletes its files. */
  void close() throws IOException {
    kill();
    awaitEnd();
    Files.deleteIfExists(statusFile);
    Files.deleteIfExists(errorFile);
  }
}
