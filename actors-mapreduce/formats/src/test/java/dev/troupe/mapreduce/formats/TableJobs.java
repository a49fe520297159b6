package dev.troupe.mapreduce.formats;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.table.Convert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs local jobs on tables in one folder. */
record TableJobs(Path folder) {

  /** Emits each row as it comes. */
  static class Copy<R> implements Job, Mapper<Long, R, R, Nothing> {
    @Override
    public void define(JobBuilder job) {
      job.mapper(getClass()).mapOnly().output(OutputKind.JSON_LINES);
    }

    @Override
    public void map(Long position, R row, Context<R, Nothing> context) {
      context.emit(row, Nothing.NOTHING);
    }
  }

  Path file(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  Path run(Job job, Path input, String... parameters) throws Exception {
    return run(job, List.of(input), parameters);
  }

  Path run(Job job, List<Path> inputs, String... parameters) throws Exception {
    Path output = folder.resolve(UUID.randomUUID().toString());
    LocalRunner.toEnd(
        JobBuilder.describe(
            job,
            inputs.stream().map(Path::toString).toList(),
            output.toString(),
            map(parameters),
            Optional.empty()),
        getClass().getClassLoader());
    return output;
  }

  Path convert(Path input, String... parameters) throws Exception {
    Path output = folder.resolve(UUID.randomUUID().toString());
    LocalRunner.run(new Convert(), List.of(input.toString()), output.toString(), map(parameters));
    return output;
  }

  static Map<String, String> map(String... parameters) {
    return Stream.of(parameters)
        .map(one -> one.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  static List<Path> files(Path output) throws IOException {
    try (Stream<Path> all = Files.walk(output)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  static List<String> lines(Path output) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : files(output)) {
      lines.addAll(Files.readAllLines(file));
    }
    return lines;
  }

  /** JSON, from text with single quotes. */
  static String json(String text) {
    return text.replace('\'', '"');
  }
}
