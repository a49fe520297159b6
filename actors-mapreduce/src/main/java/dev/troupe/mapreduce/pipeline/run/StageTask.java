package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Parameters;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.plan.JoinHalves;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.task.FaultException;
import dev.troupe.mapreduce.task.input.Readers;
import dev.troupe.mapreduce.task.input.RecordReader;
import dev.troupe.mapreduce.task.type.Codecs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A map or reduce task, as the operators see it.
 *
 * @param scratch null in a map task
 * @param lists null unless the run is on lists
 */
record StageTask(Context<Object, Object> context, Path scratch, boolean rowIsValue, ListRun lists)
    implements Task {

  StageTask(Context<Object, Object> context, Path scratch) {
    this(
        context,
        scratch,
        StageClasses.writesRowAsValue(context.parameters()),
        ListRun.of(context.parameters()));
    if (lists != null) {
      lists.begin(context.parameters());
    }
  }

  /** Comes after the task's last row. */
  void finish() {
    if (lists != null) {
      lists.commit();
    }
  }

  /** Reads the task's stage. Each task gets functions of its own, as they may hold state. */
  Stage stage(ClassLoader loader) {
    // A hash gives each reduce task the same rows in every runner, but splits and ranges do not.
    boolean checks =
        (scratch == null || parameters().asMap().containsKey(StageJob.RANGES))
            && !PurityCheck.isWaived(parameters());
    try {
      Plan plan =
          Plan.of(
              Files.readAllBytes(context.sideFile(StageJob.PLAN_FILE)),
              loader,
              function -> checks ? PurityCheck.around(function, loader) : function);
      return JoinHalves.ofJob(plan, parameters());
    } catch (IOException e) {
      throw FaultException.disk(e);
    }
  }

  /** A reduce task's pairs go to a file. */
  @Override
  public void emit(ShuffleKey key, byte[] value) {
    context.emit(scratch == null ? key : Optional.of(key), value);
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
    Path file = context.sideFile(StageJob.broadcastFile(stage));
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
