package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Chain;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.commit.TableCommitter;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.review.ReviewedPlan;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.task.Fault;
import dev.troupe.mapreduce.task.JobLoader;
import dev.troupe.mapreduce.task.LocalRunner;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.TaskFailure;
import dev.troupe.mapreduce.task.TemporaryFolder;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.table.BadValue;
import dev.troupe.mapreduce.task.table.BinaryFormat;
import dev.troupe.mapreduce.task.table.OutputColumns;
import dev.troupe.mapreduce.task.table.ParquetValues;
import dev.troupe.mapreduce.task.table.TableParameters;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A local run whose inputs and result are lists. Its input files have only the rows' numbers, since
 * a format would change some values on their way in.
 */
public final class ListRun {

  private static final String PARAMETER = "job.stage.on-lists";
  private static final int TASKS_PER_INPUT = 3;

  /** A local run's tasks are in the thread that has begun it. */
  private static final ThreadLocal<ListRun> CURRENT = new ThreadLocal<>();

  private final List<List<?>> inputs;
  private final Parameters parameters;

  /** By the numbers of the stages that write them. */
  private final Map<Long, Written> results = new TreeMap<>();

  private final List<Object> ofAttempt = new ArrayList<>();

  /** Null in a stage that writes no result. */
  private Written current;

  /**
   * A result, and its rows so far.
   *
   * @param unwritten null unless the module that writes it is missing
   */
  private record Written(
      Destination.Result end,
      UnaryOperator<Object> copy,
      OutputColumns unwritten,
      List<Object> rows) {}

  private ListRun(ReviewedPlan reviewed, List<List<?>> inputs, Parameters parameters) {
    this.inputs = List.copyOf(inputs.stream().<List<?>>map(ArrayList::new).toList());
    this.parameters = parameters;
    for (Stage stage : reviewed.plan().stages()) {
      if (stage.end() instanceof Destination.Result end) {
        JobSpec writer = StageJob.writer(end, parameters);
        OutputColumns unwritten =
            canWrite(writer) ? null : new OutputColumns(writer, Nothing.class, end.rows().raw());
        results.put(
            (long) stage.number(),
            new Written(end, copier(end.rows()), unwritten, new ArrayList<>()));
      }
    }
    reviewed.plan().sources().forEach(this::check);
  }

  /** The rows of each result, in the order of its files. One without a name has the empty one. */
  public static Map<String, List<Object>> run(
      ReviewedPlan reviewed, List<List<?>> inputs, Parameters parameters, ClassLoader classes) {
    ListRun run = new ListRun(reviewed, inputs, parameters);
    Chain chain = steps -> PipelineRun.run(reviewed, steps);
    ListRun outer = CURRENT.get();
    CURRENT.set(run);
    try (TemporaryFolder folder = TemporaryFolder.named("troupe-pipeline-");
        JobLoader loader = JobLoader.of(classes)) {
      String output = folder.path().resolve("output").toString();
      LocalRunner.toEnd(chain, run.files(folder.path()), output, run.ofStages(), loader);
      return run.rows();
    } catch (TaskFailure e) {
      throw unchecked(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("the pipeline is interrupted");
    } finally {
      CURRENT.set(outer);
    }
  }

  private Map<String, List<Object>> rows() {
    Map<String, List<Object>> rows = new TreeMap<>();
    for (Written result : results.values()) {
      rows.put(
          Objects.requireNonNullElse(result.end.name(), ""),
          Collections.unmodifiableList(result.rows));
    }
    return Collections.unmodifiableMap(rows);
  }

  /** A test expects the exception that its function has thrown. */
  private static RuntimeException unchecked(TaskFailure failure) {
    if (failure.getCause() instanceof Error error) {
      throw error;
    }
    return failure.fault().kind() == Fault.Kind.USER_CODE
            && failure.getCause() instanceof RuntimeException thrown
        ? thrown
        : new InvalidJobException(failure.getMessage(), failure.getCause());
  }

  private static boolean canWrite(JobSpec writer) {
    try {
      if (OutputKinds.table(writer).orElse(null) == OutputKind.PARQUET) {
        BinaryFormat.named(BinaryFormat.PARQUET);
        TableCommitter.of(TableWrite.of("lists", writer));
      }
      return true;
    } catch (InvalidJobException missingModule) {
      return false;
    }
  }

  private void check(Node.Source source) {
    for (Object row : inputs.get(source.position())) {
      if (!source.type().raw().isInstance(row)) {
        throw source
            .site()
            .mistake(
                "input %s must have rows of %s, but has %s"
                    .formatted(source.position(), source.type(), row));
      }
    }
  }

  private List<String> files(Path folder) throws IOException {
    List<String> paths = new ArrayList<>();
    for (List<?> rows : inputs) {
      Path input = Files.createDirectory(folder.resolve("input-" + paths.size()));
      int each = (rows.size() + TASKS_PER_INPUT - 1) / TASKS_PER_INPUT;
      for (int task = 0; task < TASKS_PER_INPUT; task++) {
        IntStream numbers = IntStream.range(task * each, Math.min(rows.size(), (task + 1) * each));
        Files.write(input.resolve("rows-" + task), numbers.mapToObj(String::valueOf).toList());
      }
      paths.add(input.toString());
    }
    return paths;
  }

  private Map<String, String> ofStages() {
    Map<String, String> all = new TreeMap<>(parameters.asMap());
    all.keySet().removeIf(name -> name.startsWith("input.") || name.startsWith("csv."));
    all.put(PARAMETER, "true");
    return all;
  }

  /** Lets a stage write JSON in place of a format whose module is missing. */
  void replaceMissingFormat(long stage, Map<String, String> ofStage) {
    if (results.containsKey(stage) && results.get(stage).unwritten != null) {
      ofStage.put(OutputKinds.KIND, "json-lines");
      ofStage.remove("output.compression");
    }
  }

  /** The run that a stage with these parameters belongs to; null if it works on files. */
  static ListRun of(Parameters ofStage) {
    return ofStage.asMap().containsKey(PARAMETER) ? CURRENT.get() : null;
  }

  /** Gives the row whose number a line has, as a reader would: with lists that are its own. */
  Function<Object, Object> rowsOf(Node.Source source) {
    List<?> rows = inputs.get(source.position());
    return copier(source.type()).compose(line -> rows.get(Integer.parseInt((String) line)));
  }

  /** An attempt begins; one that has failed before it leaves no rows. */
  void begin(Parameters ofStage) {
    current = results.get((long) PipelineStage.lastOf(ofStage));
    ofAttempt.clear();
  }

  /** Takes a row as it is now, since a file's writer has no later look at it either. */
  void written(Object row) {
    Object kept = ParquetValues.truncates(parameters) ? ParquetValues.truncated(row) : row;
    OutputColumns unwritten = current.unwritten;
    if (unwritten != null) {
      Object[] values = unwritten.row(Nothing.NOTHING, kept);
      boolean nanos = TableParameters.writesNanos(parameters);
      try {
        for (int i = 0; i < values.length; i++) {
          ParquetValues.check(values[i], unwritten.columns().get(i), nanos);
        }
      } catch (BadValue e) {
        throw current.end.site().mistake("the output cannot be written: " + e.getMessage(), e);
      }
    }
    ofAttempt.add(current.copy.apply(kept));
  }

  void commit() {
    if (current != null) {
      current.rows.addAll(ofAttempt);
    }
  }

  private static UnaryOperator<Object> copier(RowType type) {
    if (!type.isMutable()) {
      return row -> row;
    }
    Codec<Object> codec = type.codec();
    return row -> {
      ByteSink bytes = new ByteSink(Integer.MAX_VALUE - 8);
      try {
        codec.write(row, bytes);
      } catch (InvalidJobException | IllegalArgumentException hasNoTrueCopy) {
        return row; // it has a null, or its constructor changes a value
      }
      return codec.read(new ByteSource(bytes.toBytes()));
    };
  }
}
