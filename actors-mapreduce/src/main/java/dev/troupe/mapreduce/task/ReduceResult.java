package dev.troupe.mapreduce.task;

import java.nio.file.Path;
import java.util.SortedMap;
import org.apache.pekko.annotation.InternalApi;

/**
 * What a reduce task has made.
 *
 * @param output one file in the attempt's folder: the job's output for this partition
 * @param length of it in bytes
 * @param counters by name: the engine's ({@link Counters}) and the job's own
 */
@InternalApi
public record ReduceResult(Path output, long length, SortedMap<String, Long> counters) {}
