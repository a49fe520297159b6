package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.InputKind;
import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.api.Job;
import dev.troupe.mapreduce.api.JobBuilder;
import dev.troupe.mapreduce.api.JobSpec;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.api.Partitioner;
import dev.troupe.mapreduce.api.Steps;
import dev.troupe.mapreduce.commit.PartNames;
import dev.troupe.mapreduce.commit.TableWrite;
import dev.troupe.mapreduce.jobs.RangePartitioner;
import dev.troupe.mapreduce.pipeline.join.BroadcastJoin;
import dev.troupe.mapreduce.pipeline.join.BucketJoin;
import dev.troupe.mapreduce.pipeline.join.FilteredJoin;
import dev.troupe.mapreduce.pipeline.join.KeyGathering;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.JoinHalves;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.review.TaskState;
import dev.troupe.mapreduce.task.MapperInputs;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.files.SplitPlan;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.input.Inputs;
import dev.troupe.mapreduce.task.packing.OutputKinds;
import dev.troupe.mapreduce.task.table.ColumnNames;
import dev.troupe.mapreduce.task.table.OutputColumns;
import dev.troupe.mapreduce.task.table.RecordColumns;
import dev.troupe.mapreduce.task.table.TableParameters;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Describes a stage as an ordinary job.
 *
 * @param path of the serialized plan
 * @param done the earlier stages, by their numbers
 * @param single whether it gets one reduce task, though its plan asks for ranges or for none
 * @param small the last stage that this task runs if the stage is small; else null
 * @param reducers as {@link LargeStageRules} have chosen them
 */
public record StageJob(
    Plan plan,
    Stage stage,
    String path,
    Map<Integer, Steps.Step> done,
    boolean single,
    Stage small,
    int reducers)
    implements Job {

  /** The counter of the rows that a stage has read. */
  public static final String ROWS_IN = "rows in";

  /** The counter of the rows that it has passed on. */
  public static final String ROWS_OUT = "rows out";

  /** With a stage's number: the rows that it has got from the stage before it in the same task. */
  static final String ROWS_INTO = "rows into stage ";

  static final String PLAN_FILE = "troupe-pipeline-plan";
  static final String BROADCAST_FILE = "troupe-broadcast-";
  static final String FEED = "job.stage.feed";
  static final String INPUT_ROW = "job.stage.input-row";
  static final String OUTPUT_ROW = "job.stage.output-row";

  /** Set if a sample of the keys divides the rows among several reduce tasks. */
  static final String RANGES = "job.stage.ranges";

  static final String REDUCERS = "job.reducers";
  static final int USUAL_REDUCERS = 4;
  private static final int MAX_REDUCERS = 10_000;
  private static final int BUCKETS_PER_REDUCER = 64;
  private static final int MAX_BUCKETS = 16_384;

  static String broadcastFile(int stage) {
    return BROADCAST_FILE + stage;
  }

  /**
   * Describes how a result is written. So a wrong parameter or column is found now, and not after
   * all other stages have run.
   */
  static JobSpec writer(Destination.Result result, Parameters parameters) {
    long reducers = parameters.get(REDUCERS, 1);
    if (reducers < 1 || reducers > MAX_REDUCERS) {
      throw new InvalidJobException(
          "a pipeline needs job.reducers of at least 1, and at most " + MAX_REDUCERS);
    }
    Job writer = job -> writeResult(result, job.mapper(StageMapper.class).mapOnly());
    try {
      JobSpec spec =
          JobBuilder.describe(writer, List.of("/in"), "/out", parameters.asMap(), Optional.empty());
      Inputs.check(spec);
      if (result.name() != null && TableWrite.isAskedBy(spec)) {
        throw new InvalidJobException(
            "several outputs are written in one step, which only a new folder allows, so they take no --mode and no Delta Lake; bring one into a table afterwards, as with mr convert --mode append OUTPUT/%s TABLE"
                .formatted(result.name()));
      }
      var unused = TaskState.isWaived(parameters);
      JoinFilterRules.mode(parameters);
      return TableWrite.withColumns(
          spec,
          OutputKinds.table(spec)
              .map(kind -> new OutputColumns(spec, Nothing.class, result.rows().raw()).columns()));
    } catch (InvalidJobException | IllegalArgumentException e) {
      throw result.site().mistake(e.getMessage(), e);
    }
  }

  private static void writeResult(Destination.Result result, JobBuilder job) {
    job.output(result.kind()).parameter(OUTPUT_ROW, result.rows().raw().getName());
    if (!result.foldersBy().isEmpty()) {
      job.foldersBy(result.foldersBy().toArray(String[]::new));
    }
  }

  /** The job's parameters: the user's, where they make sense for this stage. */
  Map<String, String> inherited(Parameters given, String target) {
    Map<String, String> all = new TreeMap<>(given.asMap());
    all.put(PipelineStage.OUTPUT, target);
    long buckets = BUCKETS_PER_REDUCER * given.get(REDUCERS, USUAL_REDUCERS);
    all.put(BucketJoin.BUCKETS, String.valueOf(Math.min(MAX_BUCKETS, buckets)));
    all.put(BroadcastJoin.LIMIT, String.valueOf(Task.quarterOfHeap(given)));
    if (!(last().end() instanceof Destination.Result)) {
      all.keySet().removeIf(name -> name.startsWith("output."));
      all.put("output.compression", "none");
    }
    if (reducers > USUAL_REDUCERS) {
      all.put(REDUCERS, String.valueOf(reducers));
    }
    if (partitioning() == Shuffle.Partitioning.SINGLE) {
      all.put(REDUCERS, "1");
    } else if (partitioning() == Shuffle.Partitioning.RANGE
        && given.get(REDUCERS, USUAL_REDUCERS) > 1) {
      all.put(RANGES, "true");
    } else if (partitioning() == Shuffle.Partitioning.FILTER_AND_BUCKET) {
      // One makes the filter. The others only copy blocks, so fewer are enough.
      all.put(
          REDUCERS, String.valueOf(2 + (given.get(REDUCERS, USUAL_REDUCERS) - 1) / USUAL_REDUCERS));
    }
    all.putAll(JoinHalves.parametersOf(stage));
    if (small != null) {
      all.put(PipelineStage.SMALL_UP_TO, String.valueOf(small.number()));
    }
    return all;
  }

  /** The stage whose output the job writes. */
  Stage last() {
    return small == null ? stage : small;
  }

  private String work() {
    return small == null
        ? stage.describe() + LargeStageRules.suffix(reducers)
        : plan.stages().subList(stage.number() - 1, small.number()).stream()
            .map(Stage::describe)
            .collect(Collectors.joining(", ", "", PipelineStage.IN_ONE_TASK));
  }

  /** Null in a stage that only maps. */
  private Shuffle.Partitioning partitioning() {
    if (single || small != null) {
      return Shuffle.Partitioning.SINGLE;
    }
    return stage.shuffle() == null ? null : stage.shuffle().partitioning();
  }

  @Override
  public void define(JobBuilder job) {
    int count = plan.stages().size();
    int last = last().number();
    String stages = last == stage.number() ? "stage" : "stages " + stage.number() + " to";
    job.name("%s, %s %s of %s: %s".formatted(plan.name(), stages, last, count, work()))
        .parameter(PipelineStage.NUMBER, String.valueOf(stage.number()))
        .sideFile(PLAN_FILE, path);
    for (BroadcastJoin join : stage.broadcasts()) {
      job.sideFile(broadcastFile(join.stage()), PartNames.onlyPart(done.get(join.stage())));
    }
    if (stage.shuffle() instanceof FilteredJoin join) {
      job.sideFile(broadcastFile(join.gathered()), PartNames.onlyPart(done.get(join.gathered())));
    }
    for (int i = 0; i < stage.feeds().size(); i++) {
      defineFeed(i, stage.feeds().get(i), job);
    }
    if (last().end() instanceof Destination.Result result) {
      writeResult(result, job);
    } else {
      job.output(OutputKind.PAIRS);
    }
    if (partitioning() == null) {
      // Each map task writes a file of the result, which must not depend on the cluster's size.
      job.mapOnly().parameter(SplitPlan.FIXED, "true");
      return;
    }
    job.reducer(StageReducer.class);
    switch (partitioning()) {
      case RANGE -> job.partitioner(RangePartitioner.class);
      case BUCKET -> job.partitioner(ByBucket.class).groupByFirst(1);
      case FILTER_AND_BUCKET -> job.partitioner(FilterFirst.class).groupByFirst(1);
      case SINGLE -> job.partitioner(ToFirst.class).groupByFirst(1);
      case HASH -> job.groupByFirst(1);
    }
  }

  private static void defineFeed(int number, Stage.Feed feed, JobBuilder job) {
    BiConsumer<String, String> own =
        (name, value) -> job.parameter(MapperInputs.parameter(number, name), value);
    job.mapper(number, StageMapper.class);
    own.accept(FEED, String.valueOf(number));
    if (!(feed.origin() instanceof Node.Source source)) {
      job.input(number, InputKind.PAIRS);
      own.accept(MapperInputs.SPLIT_BYTES, "0"); // the user has chosen a size for other files
      return;
    }
    InputKind kind = ListRun.of(job.parameters()) == null ? source.kind() : InputKind.TEXT;
    job.input(number, kind);
    if (kind == InputKind.TABLE) {
      Class<?> row = source.type().raw();
      own.accept(INPUT_ROW, row.getName());
      own.accept(
          TableParameters.COLUMNS + StageMapper.class.getName(),
          TableParameters.componentList(ColumnNames.of(RecordColumns.of("row", row).children())));
      List<RowFilter.Term> declared = feed.declared();
      if (!declared.isEmpty()) {
        own.accept(RowFilter.PARAMETER, new RowFilter(declared).toParameter());
      }
    }
  }

  /** Deals a join's buckets out in turn, which is more even than a hash of so few. */
  static final class ByBucket implements Partitioner<ShuffleKey> {
    @Override
    public int partition(ShuffleKey key, int partitions) {
      return ByteBuffer.wrap(key.group()).getInt() % partitions;
    }
  }

  /** Gives the filter of a join's keys the first file for itself, so that tasks fetch no rows. */
  static final class FilterFirst implements Partitioner<ShuffleKey> {
    @Override
    public int partition(ShuffleKey key, int partitions) {
      return KeyGathering.isOfFilter(key) ? 0 : 1 + new ByBucket().partition(key, partitions - 1);
    }
  }

  /** Saves the hash where there is one task. */
  static final class ToFirst implements Partitioner<ShuffleKey> {
    @Override
    public int partition(ShuffleKey key, int partitions) {
      return 0;
    }
  }
}
