package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.JobSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.annotation.InternalApi;

/**
 * A reduce task with all that it needs on the local disk.
 *
 * @param segments its partition of each map task's output, in the order of the map tasks, on which
 *     the order of values rests; empty ones may be left out
 * @param skip keys that are left out (§4.6), counted from 0
 * @param folder exists, is empty, and is the attempt's own; what is left in it is its worker's to
 *     delete
 * @param jar the job's classes
 */
@InternalApi
public record ReduceTask(
    AttemptId id,
    JobSpec job,
    List<Segment> segments,
    List<Long> skip,
    Path folder,
    Optional<Path> jar) {

  /**
   * One partition of one map task's output, byte for byte as it stands in {@link MapResult#output}.
   *
   * @param map number of the map task
   * @param file where it is on the local disk
   * @param offset at which it begins there
   */
  public record Segment(int map, Path file, long offset, long length) {}
}
