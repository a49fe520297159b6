package dev.troupe.app.mapreduce.cli;

import dev.troupe.app.mapreduce.JobRequest;
import dev.troupe.mapreduce.streaming.StreamingJob;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Runs programs as mapper and reducer. Each option also has the spelling of Hadoop Streaming. */
@Command(
    name = "streaming",
    description = "Runs any program as mapper or reducer, as Hadoop Streaming does.",
    abbreviateSynopsis = true,
    footer = {
      "",
      "A program reads lines, and prints lines of a key, a tab and a value.",
      "No shell reads a command, so write a pipeline as \"sh -c 'a | b'\"."
    })
final class MrStreamingCommand extends MrJobCommands.Start {

  /** A comma separates paths, unless it is inside a pattern's braces. */
  private static final String COMMA_BETWEEN_PATHS = ",(?![^{}]*\\})";

  @Option(
      names = {"--mapper", "-mapper"},
      required = true,
      paramLabel = "CMD",
      description = "The program that gets the lines of the input.")
  private String mapper;

  @Option(
      names = {"--reducer", "-reducer"},
      paramLabel = "CMD",
      description =
          "The program that gets the sorted pairs; or aggregate; or NONE for a map-only job"
              + " (default: the sorted pairs are the output).")
  private String reducer;

  @Option(
      names = {"--combiner", "-combiner"},
      paramLabel = "CMD",
      description = "A reducer that shrinks each mapper's output.")
  private String combiner;

  @Option(
      names = {"--reducers", "-numReduceTasks"},
      paramLabel = "N",
      description = "The number of reduce tasks; 0 for a map-only job (default: 1).")
  private Integer reducers;

  @Option(
      names = {"--partitioner", "-partitioner"},
      paramLabel = "CLASS",
      description = "KeyFieldBasedPartitioner, to partition by some fields of the key.")
  private String partitioner;

  @Option(
      names = {"--env", "-cmdenv"},
      paramLabel = "NAME=VALUE",
      description = "An environment variable for the programs.")
  private Map<String, String> variables = new LinkedHashMap<>();

  @Option(
      names = "-file",
      paramLabel = "FILE",
      arity = "1..*",
      description = "Like --file, for all files up to the next option.")
  private List<String> shipped = new ArrayList<>();

  @Option(
      names = "-files",
      paramLabel = "FILE",
      split = ",",
      description = "Like --file, for a list with commas.")
  private List<String> listed = new ArrayList<>();

  @Option(names = "-jobconf", paramLabel = "NAME=VALUE", arity = "1..*", description = "Like -D.")
  private Map<String, String> properties = new LinkedHashMap<>();

  @Option(
      names = {"--input", "-input"},
      paramLabel = "PATH",
      arity = "1..*",
      description = "Inputs; commas separate them too.")
  private List<String> inputs = new ArrayList<>();

  @Option(
      names = {"--output", "-output"},
      paramLabel = "PATH",
      description = "The output folder.")
  private String output;

  @Parameters(
      paramLabel = "PATH",
      description = "Inputs; without --output the last one is the output folder.")
  private List<String> paths = new ArrayList<>();

  @Override
  JobRequest request() {
    parameters.putAll(properties);
    set(StreamingJob.MAPPER, mapper);
    set(StreamingJob.COMBINER, combiner);
    set(StreamingJob.REDUCER, reducer);
    set(StreamingJob.PARTITIONER, partitioner);
    set(StreamingJob.REDUCES, reducers);
    variables.forEach((name, value) -> set(StreamingJob.VARIABLE + name, value));
    files.addAll(shipped);
    files.addAll(listed);
    return new JobRequest(StreamingJob.class.getName(), List.of(), allPaths());
  }

  private void set(String parameter, Object value) {
    if (value != null) {
      parameters.put(parameter, value.toString());
    }
  }

  private List<String> allPaths() {
    List<String> all = new ArrayList<>();
    inputs.forEach(input -> all.addAll(List.of(input.split(COMMA_BETWEEN_PATHS))));
    all.addAll(paths);
    if (output != null) {
      all.add(output);
    } else if (paths.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "Missing the output folder: --output PATH");
    }
    return all;
  }
}
