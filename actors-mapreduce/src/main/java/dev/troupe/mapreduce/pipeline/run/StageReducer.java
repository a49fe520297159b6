package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Reducer;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Flow;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.AttemptScoped;
import dev.troupe.mapreduce.task.TaskId;
import java.nio.file.Path;

/** Runs the reduce side of a stage's shuffle, and the steps behind it. */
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
    Stage stage = task.stage(loader, id);
    writesResult = stage.end() instanceof Destination.Result;
    if (stage.shuffle() == null) { // it only writes the file of an empty result
      return;
    }
    site = stage.shuffle().site();
    flow = stage.after().open(task);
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
    try {
      receiver.finish();
    } catch (RuntimeException e) {
      throw Site.blame(site, e);
    }
    long rows = flow.finish();
    task.finish();
    context.count(StageJob.ROWS_OUT, rows);
    if (!writesResult) {
      task.endFile(rows);
    }
  }

  @Override
  public void close() {}
}
