package dev.troupe.mapreduce.api;

import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.migration.HashedParameters;
import dev.troupe.mapreduce.migration.ValueMarks;
import dev.troupe.mapreduce.streaming.HadoopProperties;
import dev.troupe.mapreduce.task.AttemptPolicy;
import dev.troupe.mapreduce.task.Grouping;
import dev.troupe.mapreduce.task.Libraries;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.join.JoinMapper;
import dev.troupe.mapreduce.task.join.JoinReducer;
import dev.troupe.mapreduce.task.join.JoinTypes;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.packing.OutputPacking;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.type.TypeArguments;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Describes a job. What {@code -D} sets wins over what the job itself says:
 *
 * <table>
 * <caption>Parameters that every job has</caption>
 * <tr><td>{@code job.reducers}</td><td>number of reduce tasks, and of output files; 0: map-only</td></tr>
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

  private static final int MAX_REDUCERS = 10_000;

  private final Map<String, String> given;
  private final SortedMap<Integer, Class<?>> mappers = new TreeMap<>();
  private final SortedMap<Integer, InputKind> kinds = new TreeMap<>();
  private Parameters parameters;
  private String name = "job";
  private Class<?> mapper;
  private Class<?> reducer;
  private Class<?> combiner;
  private Class<?> partitioner;
  private Class<?> join;
  private InputKind input = InputKind.TEXT;
  private OutputKind output = OutputKind.TEXT;
  private int reducers = 4;
  private boolean choseReducers;
  private Integer groupBy;
  private boolean skipBadRecords;

  private JobBuilder(Parameters parameters) {
    this.parameters = parameters;
    this.given = parameters.asMap();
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
    // A lambda has another name in each JVM, and a replayed step must be the same job.
    builder.name = job.getClass().getSimpleName().replaceFirst("\\$\\$Lambda.*", "");
    try {
      job.define(builder);
      builder.translateParameters();
      return builder.build(List.copyOf(inputs), outputFolder, jar);
    } catch (IllegalArgumentException e) {
      throw new InvalidJobException(e.getMessage(), e);
    }
  }

  /** What {@code -D name=value} and {@link #parameter} have set. */
  public Parameters parameters() {
    return parameters;
  }

  /** Sets a parameter for the job's tasks or for the engine, unless {@code -D} has set it. */
  public JobBuilder parameter(String name, String value) {
    return given.containsKey(name) ? this : set(name, value);
  }

  private JobBuilder set(String parameter, String value) {
    Map<String, String> all = new TreeMap<>(parameters.asMap());
    all.put(parameter, value);
    parameters = new Parameters(all);
    return this;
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

  /**
   * Gives one input a mapper of its own, as a join needs it. All mappers emit the same types.
   *
   * @param position of the input among those that the job is started with, counted from 0
   */
  public JobBuilder mapper(int position, Class<? extends Mapper> type) {
    mappers.put(position, type);
    return this;
  }

  /**
   * Joins the job's two inputs, which are tables, in place of mappers and a reducer.
   *
   * @param leftKey a component of the first input's record, or several with commas between them
   * @param rightKey the components of the second input's record that must equal them
   */
  public JobBuilder join(Class<? extends Join> type, String leftKey, String rightKey) {
    join = type;
    set(JoinTypes.CLASS, type.getName())
        .set(JoinTypes.LEFT_KEY, leftKey)
        .set(JoinTypes.RIGHT_KEY, rightKey);
    return mapper(0, JoinMapper.Right.class)
        .mapper(1, JoinMapper.Left.class)
        .reducer(JoinReducer.class);
  }

  /**
   * The job has no reducer and sorts nothing: each map task writes what it emits, in that order, to
   * a file {@code part-m-NNNNN}.
   */
  public JobBuilder mapOnly() {
    reducer = null;
    return reducers(0);
  }

  /**
   * For a secondary sort. Keys are records, and the reducer is called once for all keys that agree
   * in so many first components. It gets the least of those keys, and their values in the order of
   * the whole keys. A partitioner of your own must keep such keys together; a combiner sees single
   * keys.
   */
  public JobBuilder groupByFirst(int components) {
    groupBy = components;
    return this;
  }

  /**
   * Has a file copied to each worker, where {@link Context#sideFile} finds it.
   *
   * @param path in GFS; on the local disk for a local run
   */
  public JobBuilder sideFile(String name, String path) {
    return parameter(SideFiles.PREFIX + name, path);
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

  /** How the files of one input become records; see {@link #mapper(int, Class)}. */
  public JobBuilder input(int position, InputKind kind) {
    kinds.put(position, kind);
    return this;
  }

  /** Has a class of your own make the records, and sets the input to {@link InputKind#READER}. */
  public JobBuilder reader(Class<? extends InputReader> type) {
    return set(InputKinds.READER, type.getName()).input(InputKind.READER);
  }

  /** How the result is written; without this it is text. */
  public JobBuilder output(OutputKind kind) {
    output = kind;
    return this;
  }

  /** Writes a table to folders such as {@code day=2026-12-01}, whose files lack these columns. */
  public JobBuilder foldersBy(String... columns) {
    return parameter(TableParameters.FOLDERS, String.join(",", columns));
  }

  public JobBuilder reducers(int count) {
    reducers = count;
    choseReducers = true;
    return this;
  }

  public JobBuilder skipBadRecords() {
    skipBadRecords = true;
    return this;
  }

  private void translateParameters() {
    HadoopProperties hadoop = new HadoopProperties(parameters);
    hadoop.check();
    AttemptPolicy.check(parameters);
    hadoop.jobName().ifPresent(this::name);
    Map<String, String> translated = hadoop.translated();
    if (translated.containsKey("job.reducers")
        && !given.containsKey("job.reducers")
        && reducer != null) {
      checkReducers(Long.parseLong(translated.get("job.reducers")));
    }
    translated.forEach(this::parameter);
    InputParameters.implied(parameters).forEach(this::set);
    ValueMarks.ofPatterns(parameters).forEach(this::set);
  }

  /** A job's result may depend on its own number, so only Troupe's parameter overrides that. */
  private void checkReducers(long ofHadoop) {
    long own = parameters.get("job.reducers", choseReducers || ofHadoop == 0 ? reducers : ofHadoop);
    if (own != ofHadoop) {
      throw new IllegalArgumentException(
          "mapreduce.job.reduces is %s, but the job has %s; -D job.reducers=N overrides it"
              .formatted(ofHadoop, own));
    }
  }

  private JobSpec build(List<String> inputs, String outputFolder, Optional<String> jar) {
    boolean mapOnly = reducer == null && reducers == 0;
    if ((mapper == null && mappers.isEmpty()) || (reducer == null && !mapOnly)) {
      throw new IllegalArgumentException(
          "the job does not say which mapper and reducer it has; without a reducer it says mapOnly()");
    }
    if (inputs.isEmpty()) {
      throw new IllegalArgumentException("the job has no input");
    }
    int reduces = mapOnly ? 0 : (int) number("job.reducers", reducers, 0, MAX_REDUCERS);
    if (input == InputKind.TEXT || InputKinds.isInParameters(input)) {
      input = InputKinds.named(parameters).orElse(input);
    }
    List<String> paths = join == null ? inputs : joinInputs(inputs, reduces);
    OutputKind storedOutput = storedOutput();
    String mapperName = mapperName(inputs.size());
    InputKind stored = storedInput(mapperName.equals(MapperInputs.SEVERAL));
    Optional<String> partitionerName = reduces == 0 ? Optional.empty() : partitionerName();
    if (reduces == 0
        || groupBy != null
        || stored != input
        || OutputKinds.table(parameters).isPresent()
        || parameters.asMap().containsKey(InputParameters.MALFORMED)
        || mapperName.equals(MapperInputs.SEVERAL)
        || !SideFiles.of(parameters.asMap()).isEmpty()
        || given.containsKey(Libraries.parameter(1))) {
      set(HashedParameters.FORMAT.getKey(), HashedParameters.FORMAT.getValue());
    }
    return new JobSpec(
        name,
        mapperName,
        reduces == 0 ? "" : reducer.getName(),
        Optional.ofNullable(reduces == 0 ? null : combiner).map(Class::getName),
        partitionerName,
        stored,
        storedOutput,
        paths,
        outputFolder.replaceAll("(?<=.)/+$", ""), // shells add one
        reduces,
        number("job.split-bytes", 0, 0, Long.MAX_VALUE),
        parameters.asMap(),
        jar,
        (int) number("job.attempts", 4, 1, 100),
        Duration.ofSeconds(number("job.silence-seconds", 60, 1, 86_400)),
        Duration.ofSeconds(number("job.limit-seconds", 3_600, 1, 30 * 86_400)),
        (int) number("job.heap-megabytes", 256, 32, 1 << 20),
        skipsBadRecords());
  }

  /** The right table is mapped first, so that its rows come first to the reducer. */
  private List<String> joinInputs(List<String> inputs, int reduces) {
    if (inputs.size() != 2) {
      throw new IllegalArgumentException(
          "a join has two inputs, not %s; quote a pattern, so that it is one input"
              .formatted(inputs.size()));
    }
    if (reduces == 0
        || reducer != JoinReducer.class
        || mapper != null
        || combiner != null
        || partitioner != null) {
      throw new IllegalArgumentException(
          "a join needs reduce tasks, and has no mapper, reducer, combiner or partitioner of its own");
    }
    return List.of(inputs.get(1), inputs.get(0));
  }

  /**
   * Also sets the parameters of a job that writes a table. Pairs are for the next job, and stay.
   */
  private OutputKind storedOutput() {
    if (output == OutputKind.PAIRS) {
      return output;
    } else if (output != OutputKind.TEXT) {
      parameter(OutputKinds.KIND, output.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
    Optional<OutputKind> table = OutputKinds.table(parameters);
    if (table.isPresent()) {
      TableParameters.checkOutput(parameters);
      OutputPacking.forTable(table.get(), parameters).forEach(this::set);
    } else if (!parameters.get(TableParameters.FOLDERS, "").isEmpty()) {
      throw new IllegalArgumentException(
          "only a table has folders by a column: -D output.kind=parquet, delta, csv or json-lines");
    }
    return OutputKind.TEXT;
  }

  /** A mapper that takes a record reads a table. Also sets the parameter that names its columns. */
  private InputKind kindFor(Class<?> type, InputKind asked) {
    Type row =
        join == null
            ? TypeArguments.of(type, Mapper.class).get(1)
            : TypeArguments.of(join, Join.class).get(type == JoinMapper.Left.class ? 0 : 1);
    if (!RecordColumns.isRow(row)
        || !EnumSet.of(InputKind.TEXT, InputKind.CSV, InputKind.JSON_LINES, InputKind.TABLE)
            .contains(asked)) {
      return asked;
    }
    set(
        TableParameters.COLUMNS + type.getName(),
        TableParameters.componentList(ColumnNames.of(RecordColumns.of("row", row).children())));
    return InputKind.TABLE;
  }

  /** Also sets the parameter that has the kind; see {@link InputKinds}. */
  private InputKind storedInput(boolean eachInputHasItsOwn) {
    Map<String, String> all = new TreeMap<>(parameters.asMap());
    all.remove(InputKinds.KIND);
    if (InputKinds.isInParameters(input) && !eachInputHasItsOwn) {
      all.put(InputKinds.KIND, InputKinds.name(input));
    }
    parameters = new Parameters(all);
    return InputKinds.isInParameters(input) ? InputKind.TEXT : input;
  }

  /** Also sets the parameters that name a mapper for each input. */
  private String mapperName(int inputs) {
    if (mappers.isEmpty() && kinds.isEmpty()) {
      input = kindFor(mapper, input);
      return mapper.getName();
    }
    for (int position :
        Stream.concat(mappers.keySet().stream(), kinds.keySet().stream()).toList()) {
      if (position < 0 || position >= inputs) {
        throw new IllegalArgumentException(
            "the job describes input %s, counted from 0, but is started with %s"
                .formatted(position, inputs == 1 ? "1 input" : inputs + " inputs"));
      }
    }
    for (int position = 0; position < inputs; position++) {
      Class<?> own = mappers.getOrDefault(position, mapper);
      if (own == null) {
        throw new IllegalArgumentException(
            "the job has no mapper for input %s, counted from 0; quote a pattern, so that it is one input"
                .formatted(position));
      }
      set(MapperInputs.mapper(position), own.getName());
      set(MapperInputs.kind(position), kindFor(own, kinds.getOrDefault(position, input)).name());
    }
    return MapperInputs.SEVERAL;
  }

  /** Also sets the parameters of a job that groups. */
  private Optional<String> partitionerName() {
    Optional<String> own = Optional.ofNullable(partitioner).map(Class::getName);
    if (groupBy == null) {
      return own;
    }
    if (partitioner == RangePartitioner.class) {
      throw new IllegalArgumentException(
          "RangePartitioner would cut the groups of groupByFirst apart");
    }
    set(Grouping.COMPONENTS, groupBy.toString());
    own.ifPresent(type -> set(Grouping.PARTITIONER, type));
    return Optional.of(Grouping.class.getName());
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
