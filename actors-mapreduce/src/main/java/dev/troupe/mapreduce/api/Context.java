package dev.troupe.mapreduce.api;

import dev.troupe.mapreduce.task.side.SideFiles;
import java.nio.file.Path;

/** What user code can do while it is called, in the thread that has called it. */
public interface Context<K, V> {

  /** Emits a pair. Key and value are copied: both can be used again. */
  void emit(K key, V value);

  /** Adds to a counter of this name, which the job shows as the sum over all tasks (§4.8). */
  void count(String counter, long amount);

  /** What {@code -D name=value} has set. */
  Parameters parameters();

  /** The input file that a mapper reads, as its path in GFS; empty in a reducer. */
  String file();

  /**
   * Where a side file of the job is on the local disk. No other mapper or reducer sees a change to
   * it.
   *
   * @throws InvalidJobException if the job has none of this name
   */
  default Path sideFile(String name) {
    return SideFiles.find(parameters(), name);
  }

  /** Says that the task is still at work, where a single record takes long. */
  void alive();
}
