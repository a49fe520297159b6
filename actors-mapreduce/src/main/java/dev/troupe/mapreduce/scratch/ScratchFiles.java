package dev.troupe.mapreduce.scratch;

import dev.troupe.mapreduce.worker.TaskLogFolder;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Everything that jobs have on a worker's disk. All methods block.
 *
 * @param jobs has a folder for each job
 */
public record ScratchFiles(
    Path jobs, Supplier<JobProcesses> processes, Optional<TaskLogFolder> logs) {

  /** A JVM's own files have less. */
  private static final long FEW = 1 << 20;

  public long bytes() {
    return new FileBytes().addFolder(jobs).sum()
        + processes.get().temporaryBytes().values().stream().mapToLong(Long::longValue).sum()
        + logBytes();
  }

  /** Also of a chain whose driver has written files, though the worker has no task of it. */
  Map<String, Long> bytesOf(Set<String> wanted) {
    Map<String, Long> temporary = processes.get().temporaryBytes();
    Map<String, Long> bytes = new TreeMap<>(temporary);
    bytes.values().removeIf(some -> some < FEW);
    for (String job : wanted) {
      long inFolder = new FileBytes().addFolder(jobs.resolve(job)).sum();
      bytes.put(job, inFolder + temporary.getOrDefault(job, 0L));
    }
    return bytes;
  }

  long logBytes() {
    return logs.map(TaskLogFolder::bytes).orElse(0L);
  }
}
