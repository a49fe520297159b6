package dev.troupe.mapreduce.task;

import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a map task has made.
 *
 * @param output one file in the attempt's folder, with all partitions one after the other
 * @param lengths bytes of each partition; a partition begins where the one before it ends, the
 *     first one at 0. 0 bytes if there is no pair in it
 * @param counters by name: the engine's ({@link Counters}) and the job's own
 */
@InternalApi
public record MapResult(Path output, List<Long> lengths, SortedMap<String, Long> counters) {

  /** Where a partition begins in {@link #output}. */
  public long offset(int partition) {
    long offset = 0;
    for (long length : lengths.subList(0, partition)) {
      offset += length;
    }
    return offset;
  }
}
