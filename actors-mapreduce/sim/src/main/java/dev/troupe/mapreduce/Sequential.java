package dev.troupe.mapreduce;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.task.Counters;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.TaskFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one thread makes of a job.
 *
 * @param parts texts of the output files by name; none if the job fails
 * @param trace of the job's own code, if that has failed; else empty
 */
record Sequential(SortedMap<String, String> parts, SortedMap<String, Long> counters, String trace) {

  /**
   * Runs the job on copies of its input.
   *
   * @param input a folder of the store
   * @param scratch an empty folder that is there for this run
   */
  static Sequential run(
      Job job, String input, Map<String, String> parameters, FileStore store, Path scratch) {
    try {
      for (var file : store.below(input).entrySet()) {
        Path copy = Path.of(scratch + file.getKey());
        Files.createDirectories(copy.getParent());
        Files.write(copy, file.getValue());
      }
      Path output = scratch.resolve("output");
      JobSpec local =
          JobBuilder.describe(
              job, List.of(scratch + input), output.toString(), parameters, Optional.empty());
      try {
        SortedMap<String, Long> counters =
            LocalRunner.run(local, Sequential.class.getClassLoader());
        return new Sequential(parts(output, input, scratch), counters, "");
      } catch (TaskFailure failed) {
        return new Sequential(new TreeMap<>(), new TreeMap<>(), failed.fault().trace());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What the mapper of {@link Places} emits, as one part: a map-only job's output. */
  static Sequential mapOnly(String input, FileStore store) {
    StringBuilder output = new StringBuilder();
    long lines = 0;
    for (byte[] file : store.below(input).values()) {
      int offset = 0;
      for (String line : new String(file, UTF_8).lines().toList()) {
        for (String word : line.split(" ", -1)) {
          output.append(word).append('\t').append(offset).append('\n');
        }
        offset += line.length() + 1;
        lines++;
      }
    }
    return new Sequential(
        new TreeMap<>(Map.of("all", output.toString())),
        new TreeMap<>(Map.of(Counters.MAP_INPUT_RECORDS, lines)),
        "");
  }

  /** Where a job tells names of files, those of the copies are not meant. */
  private static SortedMap<String, String> parts(Path output, String input, Path scratch)
      throws IOException {
    SortedMap<String, String> parts = new TreeMap<>();
    for (Path part : MapReduceWorld.inside(output)) {
      parts.put(
          part.getFileName().toString(), Files.readString(part).replace(scratch + input, input));
    }
    return parts;
  }
}
