package dev.troupe.mapreduce;

import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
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
        return new Sequential(parts(local, output, input, scratch), counters, "");
      } catch (TaskFailure failed) {
        return new Sequential(new TreeMap<>(), new TreeMap<>(), failed.fault().trace());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Where a job tells names of files, those of the copies are not meant. */
  private static SortedMap<String, String> parts(
      JobSpec job, Path output, String input, Path scratch) throws IOException {
    SortedMap<String, String> parts = new TreeMap<>();
    for (int i = 0; i < job.reducers(); i++) {
      String name = LocalRunner.partName(i);
      parts.put(name, Files.readString(output.resolve(name)).replace(scratch + input, input));
    }
    return parts;
  }
}
