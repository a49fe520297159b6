package dev.troupe.mapreduce.task;

import dev.troupe.mapreduce.api.CsvRow;
import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InputReader;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Join;
import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.api.Mapper;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Partitioner;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.pipeline.run.StageClasses;
import dev.troupe.mapreduce.streaming.StreamingJob;
import dev.troupe.mapreduce.task.input.BadInput;
import dev.troupe.mapreduce.task.input.InputKinds;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.InputPiece;
import dev.troupe.mapreduce.task.input.Readers;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.input.TableInput;
import dev.troupe.mapreduce.task.join.JoinReducer;
import dev.troupe.mapreduce.task.join.JoinTypes;
import dev.troupe.mapreduce.task.logged.LoggedFile;
import dev.troupe.mapreduce.task.logged.LoggedFiles;
import dev.troupe.mapreduce.task.output.PairWriter;
import dev.troupe.mapreduce.task.output.TableWriter;
import dev.troupe.mapreduce.task.output.Target;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.rows.RowReader;
import dev.troupe.mapreduce.task.sort.SortSettings;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.OutputColumns;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.Codecs;
import dev.troupe.mapreduce.task.type.TypeArguments;
import dev.troupe.mapreduce.task.type.UnknownTypeException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.pekko.annotation.InternalApi;

/**
 * The classes of a job, and how the pairs between them become bytes. Which types of keys and values
 * there are is found from the classes, whose generic types must fit together.
 */
@InternalApi
public final class JobClasses {

  private static final String[] PLACES = {"key", "value"};

  private final JobSpec job;
  private final ClassLoader loader;
  private final TypeArguments mapper;

  /** Null unless the job is a join. */
  private final JoinTypes join;

  /** Null unless the job is a pipeline's stage. */
  private final StageClasses stage;

  /** Emits the job's output; in a map-only job that is the mapper. */
  private final TypeArguments reducer;

  /**
   * Loads and checks the classes.
   *
   * @throws InvalidJobException if one is missing or does not fit
   */
  public JobClasses(JobSpec job, ClassLoader loader) {
    List<JobSpec> inputs = MapperInputs.of(job);
    this.job = inputs.get(0);
    this.loader = loader;
    mapper = arguments(this.job.mapper(), Mapper.class);
    join =
        JoinTypes.classOf(job)
            .map(name -> new JoinTypes(this.job, arguments(name, Join.class)))
            .orElse(null);
    stage = StageClasses.of(this.job, loader).orElse(null);
    if (stage != null) {
      stage.bindMapper(mapper);
    }
    bindInput();
    reducer = job.isMapOnly() ? mapper : checkedReducer();
    checkEmittedTypes();
    job.combiner().ifPresent(this::checkCombiner);
    Grouping.ownPartitioner(job).ifPresent(this::checkPartitioner);
    grouping();
    for (JobSpec other : inputs.subList(1, inputs.size())) {
      bind(new JobClasses(other, loader).mapper, other.mapper(), 2, 2);
    }
  }

  private void checkEmittedTypes() {
    if (OutputColumns.areFoundLater(job)) {
      return;
    }
    keys();
    values();
    outputKeys();
    outputValues();
    var unused = outputColumns();
  }

  /** Empty unless the job's classes tell the columns of a table. */
  Optional<List<Column>> outputColumns() {
    return writesRows() && !OutputColumns.areFoundLater(job)
        ? Optional.of(new OutputColumns(job, reducer.get(2), reducer.get(3)).columns())
        : Optional.empty();
  }

  /** A streaming job's programs print their rows as lines. */
  private boolean writesRows() {
    return OutputKinds.table(job).isPresent() && !StreamingJob.runsPrograms(job);
  }

  /** The classes for a map task of the same job, which may have another mapper. */
  public JobClasses of(JobSpec task) {
    boolean same =
        stage == null && task.mapper().equals(job.mapper()) && task.input() == job.input();
    return same ? this : new JobClasses(task, loader);
  }

  Class<?> mapperClass() {
    return load(job.mapper(), false);
  }

  /** The names of the classes of which the job's tasks make objects. */
  static List<String> names(JobSpec job) {
    List<String> names = new ArrayList<>();
    MapperInputs.of(job).forEach(input -> names.add(input.mapper()));
    if (!job.isMapOnly()) {
      names.add(job.reducer());
    }
    job.combiner().ifPresent(names::add);
    JoinTypes.classOf(job).ifPresent(names::add);
    Grouping.ownPartitioner(job).ifPresent(names::add);
    Optional.ofNullable(job.parameters().get(InputKinds.READER)).ifPresent(names::add);
    return names;
  }

  private TypeArguments checkedReducer() {
    TypeArguments arguments = arguments(job.reducer(), Reducer.class);
    bind(arguments, job.reducer(), 0, 2);
    if (join != null) {
      arguments.bind(2, join.output());
    } else if (stage != null) {
      stage.bindOutput(arguments);
    }
    return arguments;
  }

  private void bindInput() {
    InputKind kind = InputKinds.of(job);
    Type[] types =
        switch (kind) {
          case TEXT -> new Type[] {Long.class, String.class};
          case WHOLE_FILE -> new Type[] {String.class, byte[].class};
          case RECORDS -> new Type[] {Long.class, byte[].class};
          case PAIRS -> new Type[] {mapper.get(0), mapper.get(1)};
          case CSV -> new Type[] {Long.class, CsvRow.class};
          case JSON_LINES -> new Type[] {Long.class, JsonValue.class};
          case TABLE -> new Type[] {Long.class, rowType()};
          case READER -> {
            TypeArguments reader = arguments(readerName(), InputReader.class);
            yield new Type[] {reader.get(0), reader.get(1)};
          }
        };
    for (int i = 0; i < 2; i++) {
      if (!mapper.bind(i, types[i])) {
        throw new InvalidJobException(
            "the input %s has %ss of type %s, but %s takes %s"
                .formatted(
                    kind == InputKind.READER ? readerName() : kind,
                    PLACES[i],
                    types[i].getTypeName(),
                    job.mapper(),
                    mapper.get(i).getTypeName()));
      }
    }
    if (job.input() == InputKind.PAIRS) {
      codec(mapper, job.mapper(), 0);
      codec(mapper, job.mapper(), 1);
    }
  }

  /** The type in which the mapper takes a table's rows. */
  public Type rowType() {
    Type taken = join == null ? mapper.get(1) : join.input();
    return TableParameters.givesRowsAs(taken) ? taken : JsonValue.class;
  }

  private String readerName() {
    return Optional.ofNullable(job.parameters().get(InputKinds.READER))
        .orElseThrow(() -> new InvalidJobException("the job does not say which reader it has"));
  }

  /** The class takes what the mapper emits, at this index of its arguments. */
  private void bind(TypeArguments taker, String name, int index, int count) {
    for (int i = 0; i < count; i++) {
      Type emitted = mapper.get(2 + i);
      if (!taker.bind(index + i, emitted)) {
        throw new InvalidJobException(
            "%s emits %ss of type %s, but %s has %s there"
                .formatted(
                    job.mapper(),
                    PLACES[i],
                    emitted.getTypeName(),
                    name,
                    taker.get(index + i).getTypeName()));
      }
    }
  }

  private void checkCombiner(String name) {
    TypeArguments combiner = arguments(name, Reducer.class);
    bind(combiner, name, 0, 2);
    bind(combiner, name, 2, 2);
  }

  private void checkPartitioner(String name) {
    bind(arguments(name, Partitioner.class), name, 0, 1);
  }

  private TypeArguments arguments(String name, Class<?> contract) {
    // The class path may be an application's, whose other classes no job may initialize.
    if (!contract.isAssignableFrom(load(name, false))) {
      throw new InvalidJobException(name + " does not implement " + contract.getName());
    }
    return TypeArguments.of(load(name, true), contract);
  }

  private Class<?> load(String name, boolean initialize) {
    try {
      return Class.forName(name, initialize, loader);
    } catch (ClassNotFoundException e) {
      String where = job.jar().isPresent() ? "in the job's jar" : "on the worker's class path";
      throw new InvalidJobException("there is no class " + name + " " + where, e);
    } catch (LinkageError e) {
      if (e.getCause() instanceof ClassNotFoundException missed
          && loader instanceof JobClassLoader) {
        throw new InvalidJobException(LibraryCheck.lacks(name, missed), e);
      }
      throw new InvalidJobException("the class " + name + " cannot be loaded: " + e, e);
    }
  }

  private static Codec<Object> codec(TypeArguments arguments, String name, int index) {
    return codec(arguments.get(index), name, index % 2 == 0 ? Codecs::ofKey : Codecs::of);
  }

  private static Codec<Object> codec(Type type, String name, Function<Type, Codec<Object>> find) {
    try {
      return find.apply(type);
    } catch (UnknownTypeException e) {
      throw new InvalidJobException(name + ": " + e.getMessage(), e);
    }
  }

  /** Makes an object of a class of the job; what its constructor throws is the job's own fault. */
  private <T> T make(String name, Class<T> contract) {
    try {
      Constructor<?> constructor = load(name, true).getDeclaredConstructor();
      constructor.setAccessible(true);
      return contract.cast(constructor.newInstance());
    } catch (NoSuchMethodException e) {
      throw new InvalidJobException(
          name + " needs a constructor without parameters; is it an inner class without static?",
          e);
    } catch (InvocationTargetException e) {
      throw new UserCodeException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new InvalidJobException("no object can be made of " + name + ": " + e, e);
    }
  }

  @SuppressWarnings("unchecked") // The constructor has checked that the types fit together.
  Mapper<Object, Object, Object, Object> mapper() {
    return stage == null ? make(job.mapper(), Mapper.class) : stage.mapper();
  }

  @SuppressWarnings("unchecked") // Likewise.
  Reducer<Object, Object, Object, Object> reducer() {
    if (stage != null) {
      return Reducer.class.cast(stage.reducer());
    }
    return join == null
        ? make(job.reducer(), Reducer.class)
        : Reducer.class.cast(
            new JoinReducer<Object>(make(JoinTypes.classOf(job).orElseThrow(), Join.class)));
  }

  @SuppressWarnings("unchecked") // Likewise.
  Optional<Reducer<Object, Object, Object, Object>> combiner() {
    return job.combiner().map(name -> make(name, Reducer.class));
  }

  @SuppressWarnings("unchecked") // Likewise.
  Optional<Partitioner<Object>> partitioner() {
    Optional<Partitioner<Object>> own =
        Grouping.ownPartitioner(job).map(name -> make(name, Partitioner.class));
    return own.or(this::grouping);
  }

  /** The memory in which a map task sorts. */
  int sortBytes(EngineSettings settings) {
    return stage == null ? settings.bufferBytes() : stage.sortBytes(settings.bufferBytes());
  }

  /** Which keys share a call of the reducer; empty if each key has its own. */
  Optional<Grouping> grouping() {
    return job.partitioner().isEmpty() ? Optional.empty() : Grouping.of(job, keys());
  }

  /** The reader of one file, for a task of the job that these classes are {@link #of}. */
  RecordReader<?, ?> reader(MapTask map, InputPiece piece, BadInput bad) {
    JobSpec task = map.job();
    if (InputKinds.of(task) == InputKind.TABLE) {
      Parameters parameters = new Parameters(task.parameters());
      String path = piece.split().path();
      Optional<LoggedFile> logged = LoggedFiles.find(parameters, path);
      return RowReader.of(
          rowType(),
          TableInput.open(
              map,
              piece,
              logged
                  .map(LoggedFile::mapping)
                  .or(() -> LoggedFiles.foreseenMapping(task, path))
                  .orElse(ColumnMapping.NONE),
              bad),
          path,
          logged,
          parameters,
          bad);
    }
    if (InputKinds.of(task) == InputKind.READER) {
      InputReader<?, ?> own = make(readerName(), InputReader.class);
      return new UserReader(own, piece, new Parameters(task.parameters()));
    }
    return Readers.open(task, piece, bad, this::inputKeys, this::inputValues);
  }

  /** The writer of a task's output, which goes to the target, or to folders in {@code output}. */
  PairWriter<Object, Object> writer(
      JobSpec task, Target target, Path output, EngineSettings settings, TaskStatus status) {
    if (!writesRows()) {
      return PairWriter.of(
          task,
          target,
          UndecodedText.ifUnread(task, outputKeys()),
          outputValues(),
          InputParameters.maxRecord(new Parameters(task.parameters())));
    }
    SortSettings sorting =
        new SortSettings(
            output.resolveSibling("rows-by-folder"),
            1,
            settings.bufferBytes() / 2,
            settings.mergeFanIn(),
            settings.deflate(),
            read -> status.alive());
    return new TableWriter(
        task, new OutputColumns(task, reducer.get(2), reducer.get(3)), target, output, sorting);
  }

  /** Of the pairs that the mapper takes; only for {@link InputKind#PAIRS}. */
  Codec<Object> inputKeys() {
    return codec(mapper, job.mapper(), 0);
  }

  Codec<Object> inputValues() {
    return codec(mapper, job.mapper(), 1);
  }

  /** Of the pairs between mapper and reducer. */
  Codec<Object> keys() {
    if (join != null) {
      return join.keys();
    }
    return codec(
        mapper.get(2),
        job.mapper(),
        TableInput.readsTable(job) ? Codecs::ofTableKey : Codecs::ofKey);
  }

  Codec<Object> values() {
    return join == null ? codec(mapper, job.mapper(), 3) : join.values();
  }

  /** Of the pairs that the reducer emits. */
  Codec<Object> outputKeys() {
    // A pipeline's row is no key, so its decimals keep their scale.
    return stage == null
        ? codec(reducer, job.reducer(), 2)
        : codec(reducer.get(2), job.name(), Codecs::of);
  }

  Codec<Object> outputValues() {
    return codec(reducer, job.reducer(), 3);
  }
}
