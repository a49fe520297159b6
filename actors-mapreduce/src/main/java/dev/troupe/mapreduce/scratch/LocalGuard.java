package dev.troupe.mapreduce.scratch;

import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.child.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Ends a local run before it fills a disk. It deletes the job's files, which stops the engine's
 * writes, and interrupts its thread, which kills a streaming task's programs.
 */
public final class LocalGuard {

  /** The tasks of a job. */
  @FunctionalInterface
  public interface Tasks {
    void run() throws IOException, TaskFailure;
  }

  private final Thread job = Thread.currentThread();
  private final Path folder;
  private boolean ended;
  private String cause;

  private LocalGuard(Path folder) {
    this.folder = folder;
  }

  /**
   * Runs tasks that write to a temporary folder and to one for their output, on the calling thread.
   */
  public static void run(Path folder, Path output, Tasks tasks) throws IOException, TaskFailure {
    within(List.of(FreeSpace.of(folder), FreeSpace.of(output)), folder, tasks);
  }

  static void within(List<ScratchSpace> rooms, Path folder, Tasks tasks)
      throws IOException, TaskFailure {
    LocalGuard guard = new LocalGuard(folder);
    Thread thread = new Thread(() -> guard.watch(rooms), "troupe-scratch");
    thread.setDaemon(true);
    thread.start();
    try {
      tasks.run();
    } finally {
      guard.end();
    }
  }

  private synchronized void watch(List<ScratchSpace> rooms) {
    try {
      while (!ended) {
        ScratchSpace min = Collections.min(rooms, Comparator.comparingLong(ScratchSpace::measure));
        long left = min.measure();
        if (left < 0 && cause == null) {
          cause = min.limit();
        }
        if (cause != null) {
          job.interrupt(); // each time, as user code may swallow it
          deleteFiles();
        }
        wait(EvictionRules.nextCheck(left).toMillis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void deleteFiles() {
    try {
      Folders.delete(folder);
    } catch (IOException e) {
      // The job has made another file meanwhile, which the next round deletes.
    }
  }

  /** The cause replaces whatever the interrupt has made of the run. */
  private synchronized void end() throws TaskFailure {
    ended = true;
    notifyAll();
    if (cause != null) {
      Thread.interrupted();
      throw new TaskFailure(Fault.of(Fault.Kind.DISK, "no room for the job: " + cause));
    }
  }
}
