package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.join.KeyGathering;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.SpilledPairs;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.plan.JoinHalves;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.review.TaskState;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.PipelineStage;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.files.SplitPlan;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.input.Readers;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.side.SideFiles;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A map or reduce task, as the operators see it.
 *
 * @param scratch null in a map task
 * @param emitsToFile false if its pairs go to a shuffle
 * @param lists null unless the run is on lists
 * @param toNext takes its pairs if the same task runs the next stage; else null
 * @param isLater whether its pairs come from the same task, and not from the job's shuffle
 */
record StageTask(
    Context<Object, Object> context,
    Path scratch,
    boolean emitsToFile,
    boolean rowIsValue,
    ListRun lists,
    SpilledPairs toNext,
    boolean isLater)
    implements Task {
  /** With more, the arrays of a table could outgrow their index. */
  private static final long MAX_MEMORY = 4L << 30;

  StageTask(Context<Object, Object> context, Path scratch) {
    this(
        context,
        scratch,
        scratch != null || context.parameters().asMap().containsKey(SplitPlan.FIXED),
        StageClasses.writesRowAsValue(context.parameters()),
        ListRun.of(context.parameters()),
        null,
        false);
    if (lists != null) {
      lists.begin(context.parameters());
    }
  }

  /** This reduce task, as one of its stages sees it. */
  StageTask ofStage(int number) {
    boolean isLast = number == PipelineStage.lastOf(parameters());
    return new StageTask(
        context,
        scratch,
        emitsToFile,
        rowIsValue,
        lists,
        isLast ? null : new SpilledPairs(this),
        number > firstStage());
  }

  int firstStage() {
    return (int) parameters().get(PipelineStage.NUMBER, 0);
  }

  /** Comes after the task's last row. */
  void finish() {
    if (lists != null) {
      lists.commit();
    }
  }

  /** Ends a file for later stages with the number of its rows. */
  void endFile(long rows) {
    context.emit(Optional.empty(), ByteBuffer.allocate(Long.BYTES).putLong(rows).array());
  }

  /** Reads the plan for a stage. Each gets functions of its own, as they may hold state. */
  Plan plan(ClassLoader loader, TaskId id, int stage) {
    try {
      byte[] bytes = Files.readAllBytes(SideFiles.find(parameters(), StageJob.PLAN_FILE));
      boolean checks =
          !TaskState.isWaived(parameters()) && isDivided(() -> Plan.of(bytes, loader).stage(stage));
      Function<List<Site>, Plan> reader =
          watched ->
              Plan.of(
                  bytes,
                  loader,
                  own ->
                      checks ? PurityCheck.around(own, watched.contains(own.site()), loader) : own,
                  numberInRun(id, stage));
      Plan plan = reader.apply(List.of());
      if (checks && !plan.watched().isEmpty()) {
        List<Site> watched = plan.watched();
        plan = null; // the heap may not hold its values twice
        plan = reader.apply(watched);
      }
      return plan;
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /**
   * An only reduce task sees all rows in their order. A small stage counts as divided all the same,
   * so that a function is refused before its input has grown.
   */
  private boolean isDivided(Supplier<Stage> stage) {
    return scratch == null
        || parameters().get(StageJob.REDUCERS, StageJob.USUAL_REDUCERS) > 1
        || (parameters().asMap().containsKey(PipelineStage.SMALL_UP_TO)
            && SmallStageRules.divides(stage.get()));
  }

  /** No other task of the run has this number, and each attempt of this one has it. */
  private long numberInRun(TaskId id, int stage) {
    long job = 2L * stage + (JoinHalves.isFirst(parameters()) ? 1 : 0);
    return ((2 * job + (scratch == null ? 0 : 1)) << Integer.SIZE) + id.number();
  }

  @Override
  public void emit(ShuffleKey key, byte[] value) {
    if (toNext != null) {
      toNext.add(key, value);
    } else {
      context.emit(emitsToFile ? Optional.of(key) : key, value);
    }
  }

  @Override
  public boolean sendsBlocks() {
    return !emitsToFile && receivesBlocks();
  }

  @Override
  public boolean receivesBlocks() {
    return !isLater
        && parameters().asMap().containsKey(PipelineStage.BLOCKS)
        && InputParameters.maxRecord(parameters()) >= KeyGathering.MIN_PIECE;
  }

  @Override
  public int partitions() {
    return (int) parameters().get(PipelineStage.BLOCKS, 1);
  }

  @Override
  public long memory() {
    long asked = 4 * Task.quarterOfHeap(parameters());
    long heap = Math.min(MAX_MEMORY, Math.min(asked, Runtime.getRuntime().maxMemory()));
    return StageClasses.hasBroadcasts(parameters().asMap()) ? heap / 2 : heap;
  }

  @Override
  public void write(Object row) {
    context.emit(rowIsValue ? Nothing.NOTHING : row, rowIsValue ? row : Nothing.NOTHING);
    if (lists != null) {
      lists.written(row);
    }
  }

  @Override
  public void broadcast(int stage, Consumer<byte[]> blocks) {
    Path file = SideFiles.find(context.parameters(), StageJob.broadcastFile(stage));
    try (RecordReader<Object, Object> pairs =
        Readers.pairs(
            file, Codecs.of(StageClasses.STORED_KEY), Codecs.of(byte[].class), parameters())) {
      while (pairs.next()) {
        if (((Optional<?>) pairs.key()).isPresent()) {
          blocks.accept((byte[]) pairs.value());
        }
      }
    }
  }

  @Override
  public Parameters parameters() {
    return context.parameters();
  }

  @Override
  public void count(String counter, long amount) {
    context.count(counter, amount);
  }

  @Override
  public void alive() {
    context.alive();
  }
}
