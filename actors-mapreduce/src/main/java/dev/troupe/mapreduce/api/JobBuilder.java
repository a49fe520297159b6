package dev.troupe.mapreduce.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Describes a job. What {@code -D} sets wins over what the job itself says:
 *
 * <table>
 * <caption>Parameters that every job has</caption>
 * <tr><td>{@code job.reducers}</td><td>number of reduce tasks, and of output files</td></tr>
 * <tr><td>{@code job.split-bytes}</td><td>how much of a file a map task gets</td></tr>
 * <tr><td>{@code job.attempts}</td><td>how often a task may fail</td></tr>
 * <tr><td>{@code job.silence-seconds}</td><td>how long an attempt may show no progress</td></tr>
 * <tr><td>{@code job.limit-seconds}</td><td>how long an attempt may last</td></tr>
 * <tr><td>{@code job.heap-megabytes}</td><td>heap of the JVMs that run the job's classes</td></tr>
 * <tr><td>{@code job.skip-bad-records}</td><td>{@code true}: leaves out what cannot be read</td></tr>
 * </table>
 */
@SuppressWarnings("rawtypes") // Sum.class of a generic Sum<K> is the class of a raw type.
public final class JobBuilder {

  private static final int MOST_REDUCERS = 10_000;

  private final Parameters parameters;
  private String name = "job";
  private Class<?> mapper;
  private Class<?> reducer;
  private Class<?> combiner;
  private Class<?> partitioner;
  private InputKind input = InputKind.TEXT;
  private OutputKind output = OutputKind.TEXT;
  private int reducers = 4;
  private boolean skipBadRecords;

  private JobBuilder(Parameters parameters) {
    this.parameters = parameters;
  }

  /**
   * The description of a job.
   *
   * @param inputs paths in GFS
   * @param outputFolder path in GFS
   * @param parameters what {@code -D} sets
   * @param jar path in GFS of the jar that has the job's classes
   * @throws InvalidJobException if something is missing or out of its bounds
   */
  public static JobSpec describe(
      Job job,
      List<String> inputs,
      String outputFolder,
      Map<String, String> parameters,
      Optional<String> jar) {
    JobBuilder builder = new JobBuilder(new Parameters(parameters));
    builder.name = job.getClass().getSimpleName();
    try {
      job.define(builder);
      return builder.build(List.copyOf(inputs), outputFolder, jar);
    } catch (IllegalArgumentException e) {
      throw new InvalidJobException(e.getMessage(), e);
    }
  }

  /** What {@code -D name=value} has set. */
  public Parameters parameters() {
    return parameters;
  }

  /** What people call the job; without this, the name of its class. */
  public JobBuilder name(String value) {
    name = value;
    return this;
  }

  public JobBuilder mapper(Class<? extends Mapper> type) {
    mapper = type;
    return this;
  }

  public JobBuilder reducer(Class<? extends Reducer> type) {
    reducer = type;
    return this;
  }

  /** Has the output of each mapper reduced before it travels; {@link Reducer} says when it may. */
  public JobBuilder combiner(Class<? extends Reducer> type) {
    combiner = type;
    return this;
  }

  public JobBuilder partitioner(Class<? extends Partitioner> type) {
    partitioner = type;
    return this;
  }

  /** How input files become records; without this they are lines of text. */
  public JobBuilder input(InputKind kind) {
    input = kind;
    return this;
  }

  /** How the result is written; without this it is text. */
  public JobBuilder output(OutputKind kind) {
    output = kind;
    return this;
  }

  public JobBuilder reducers(int count) {
    reducers = count;
    return this;
  }

  public JobBuilder skipBadRecords() {
    skipBadRecords = true;
    return this;
  }

  private JobSpec build(List<String> inputs, String outputFolder, Optional<String> jar) {
    if (mapper == null || reducer == null) {
      throw new IllegalArgumentException("the job does not say which mapper and reducer it has");
    }
    if (inputs.isEmpty()) {
      throw new IllegalArgumentException("the job has no input");
    }
    return new JobSpec(
        name,
        mapper.getName(),
        reducer.getName(),
        Optional.ofNullable(combiner).map(Class::getName),
        Optional.ofNullable(partitioner).map(Class::getName),
        input,
        output,
        inputs,
        outputFolder.replaceAll("(?<=.)/+$", ""), // shells add one
        (int) number("job.reducers", reducers, 1, MOST_REDUCERS),
        number("job.split-bytes", 0, 0, Long.MAX_VALUE),
        parameters.asMap(),
        jar,
        (int) number("job.attempts", 4, 1, 100),
        Duration.ofSeconds(number("job.silence-seconds", 60, 1, 86_400)),
        Duration.ofSeconds(number("job.limit-seconds", 3_600, 1, 30 * 86_400)),
        (int) number("job.heap-megabytes", 256, 32, 1 << 20),
        skipsBadRecords());
  }

  private long number(String parameter, long otherwise, long least, long most) {
    long value = parameters.get(parameter, otherwise);
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "%s must be from %s to %s, not %s".formatted(parameter, least, most, value));
    }
    return value;
  }

  private boolean skipsBadRecords() {
    String value = parameters.get("job.skip-bad-records", String.valueOf(skipBadRecords));
    if (!value.equals("true") && !value.equals("false")) {
      throw new IllegalArgumentException(
          "job.skip-bad-records must be true or false, not '" + value + "'");
    }
    return Boolean.parseBoolean(value);
  }
}
