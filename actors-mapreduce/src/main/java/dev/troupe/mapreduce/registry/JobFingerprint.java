package dev.troupe.mapreduce.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.JobSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A hash of a job as it was submitted, which tells a repeat from another job under the same id. It
 * is journaled, so every release must compute the same one.
 */
public final class JobFingerprint {

  /** Of a job that was stored without one. */
  public static final long UNKNOWN = 0;

  private JobFingerprint() {}

  public static long of(JobSpec job) {
    Stream<?> fields =
        Stream.of(
            job.name(),
            job.mapper(),
            job.reducer(),
            job.combiner().orElse(""),
            job.partitioner().orElse(""),
            job.input().name(),
            job.output().name(),
            joined(job.inputs().stream()),
            job.outputFolder(),
            job.reducers(),
            job.splitBytes(),
            joined(new TreeMap<>(job.parameters()).entrySet().stream().map(JobFingerprint::joined)),
            job.jar().orElse(""),
            job.attempts(),
            job.silence(),
            job.limit(),
            job.heapMegabytes(),
            job.skipBadRecords());
    return UUID.nameUUIDFromBytes(joined(fields).getBytes(UTF_8)).getLeastSignificantBits();
  }

  private static String joined(Map.Entry<String, String> parameter) {
    return joined(Stream.of(parameter.getKey(), parameter.getValue()));
  }

  /** Each part has its length before it, so no two lists give the same text. */
  private static String joined(Stream<?> parts) {
    return parts
        .map(String::valueOf)
        .map(text -> text.length() + ":" + text)
        .collect(Collectors.joining());
  }
}
