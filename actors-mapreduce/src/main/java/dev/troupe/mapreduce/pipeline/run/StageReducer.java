package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.SpilledPairs;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Flow;
import dev.troupe.mapreduce.pipeline.plan.JoinHalves;
import dev.troupe.mapreduce.pipeline.plan.Plan;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.AttemptScoped;
import dev.troupe.mapreduce.task.TaskId;
import java.nio.file.Path;

/**
 * Runs the reduce side of a stage's shuffle, and the steps behind it. Behind a small stage it also
 * runs those that follow, with a sort on its own disk in place of each shuffle.
 */
final class StageReducer<K3, V3> implements Reducer<ShuffleKey, byte[], K3, V3>, AttemptScoped {
  private final ClassLoader loader;
  private Path scratch;
  private TaskId id;
  private StageTask task;
  private Flow.Running flow;
  private Shuffle.Receiver receiver;
  private Site site;
  private boolean writesResult;

  StageReducer(ClassLoader loader) {
    this.loader = loader;
  }

  @Override
  public void open(AttemptScoped.Scope scope) {
    scratch = scope.folder();
    id = scope.id().task();
  }

  @Override
  @SuppressWarnings("unchecked") // The job's types follow the plan.
  public void begin(Context<K3, V3> context) {
    task = new StageTask((Context<Object, Object>) context, scratch);
    open(task.firstStage());
  }

  private void open(int number) {
    Plan plan = task.plan(loader, id, number);
    task = task.ofStage(number);
    Stage stage = task.isLater() ? plan.stage(number) : JoinHalves.ofJob(plan, task.parameters());
    writesResult = stage.end() instanceof Destination.Result;
    if (stage.shuffle() == null) { // it only writes the file of an empty result
      return;
    }
    site = stage.shuffle().site();
    Flow after =
        task.toNext() == null ? stage.after() : SmallStageRules.into(plan.stage(number + 1), stage);
    flow = after.open(task);
    receiver = stage.shuffle().receiver(flow.input(), task);
  }

  @Override
  public void reduce(ShuffleKey key, Iterable<byte[]> values, Context<K3, V3> context) {
    try {
      receiver.group(key, values.iterator());
    } catch (RuntimeException e) {
      throw Site.blame(site, e);
    }
  }

  @Override
  public void end(Context<K3, V3> context) {
    if (flow == null) {
      return;
    }
    long rows = finish(null);
    for (int next = task.firstStage() + 1; task.toNext() != null; next++) {
      context.count(StageJob.ROWS_INTO + next, rows);
      SpilledPairs pairs = task.toNext();
      flow = null; // the heap may not hold the plan's values twice
      receiver = null;
      open(next);
      rows = finish(pairs);
    }
    task.finish();
    context.count(StageJob.ROWS_OUT, rows);
    if (!writesResult) {
      task.endFile(rows);
    }
  }

  /** Ends the current stage, after these pairs if there are any, and tells its number of rows. */
  private long finish(SpilledPairs pairs) {
    try {
      if (pairs != null) {
        var unused = pairs.passTo(receiver);
      }
      receiver.finish();
    } catch (RuntimeException e) {
      throw Site.blame(site, e);
    }
    return flow.finish();
  }

  @Override
  public void close() {}
}
