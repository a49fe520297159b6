package dev.troupe.mapreduce.pipeline.run;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.pipeline.operator.RowBlocks;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Flow;
import dev.troupe.mapreduce.pipeline.plan.JoinHalves;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Stage;
import dev.troupe.mapreduce.task.AttemptScoped;
import dev.troupe.mapreduce.task.TaskId;
import dev.troupe.mapreduce.task.WholeTaskMapper;
import dev.troupe.mapreduce.task.batch.Sieve;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs one feed of a stage; {@link StageClasses} gives it its types. */
final class StageMapper<K1, V1, K2, V2> implements WholeTaskMapper<K1, V1, K2, V2>, AttemptScoped {
  private final ClassLoader loader;

  /** The submitter's sample of keys is no task. */
  private TaskId id = TaskId.map(-1);

  private StageTask task;
  private boolean readsSource;
  private boolean onlyMaps;
  private boolean skipsBadRecords;
  private boolean writesResult;

  /** Null if the input has the shuffle's pairs already. */
  private Flow.Running flow;

  /** Takes the rows of a source, or the blocks of an earlier stage. */
  private Consumer<Object> input;

  /** Takes the pairs if there is no flow. */
  private Shuffle.Relay relay;

  private Optional<Sieve> sieve = Optional.empty();
  private long rows;

  StageMapper(ClassLoader loader) {
    this.loader = loader;
  }

  @Override
  public void open(AttemptScoped.Scope scope) {
    id = scope.id().task();
    skipsBadRecords = scope.job().skipBadRecords();
  }

  @Override
  @SuppressWarnings("unchecked") // The job's types follow the plan.
  public void begin(Context<K2, V2> context) {
    task = new StageTask((Context<Object, Object>) context, null);
    Stage stage = JoinHalves.ofJob(task.plan(loader, id, task.firstStage()), task.parameters());
    Stage.Feed feed = stage.feeds().get((int) task.parameters().get(StageJob.FEED, 0));
    onlyMaps = stage.shuffle() == null;
    writesResult = stage.end() instanceof Destination.Result;
    readsSource = feed.origin() instanceof Node.Source;
    if (feed.flow() == null) {
      relay = stage.shuffle().relay(task);
      return;
    }
    flow = feed.flow().open(task);
    input = flow.input();
    if (feed.origin() instanceof Stage.Earlier earlier) {
      Consumer<byte[]> blocks = RowBlocks.reader(earlier.rows(), flow.input(), task);
      input = block -> blocks.accept((byte[]) block);
    } else if (task.lists() != null) {
      Function<Object, Object> listed = task.lists().rowsOf((Node.Source) feed.origin());
      input = line -> flow.input().accept(listed.apply(line));
    } else {
      if (feed.declared().size() == feed.flow().steps().size()) {
        sieve = flow.sieve(); // any other step runs the user's code, which must see each row
      }
      if (sieve.isEmpty() && !skipsBadRecords) {
        sieve = flow.onColumns(((Node.Source) feed.origin()).type().raw());
      }
    }
  }

  @Override
  public Optional<Sieve> sieve() {
    return sieve;
  }

  @Override
  public void map(K1 key, V1 value, Context<K2, V2> context) {
    if (readsSource) {
      rows++;
      input.accept(value);
    } else if (((Optional<?>) key).isEmpty()) {
      rows += ByteBuffer.wrap((byte[]) value).getLong();
    } else if (flow != null) {
      input.accept(value);
    } else {
      relay.accept((ShuffleKey) ((Optional<?>) key).get(), (byte[]) value);
    }
  }

  @Override
  public void end(Context<K2, V2> context) {
    long passedOn = flow == null ? 0 : flow.finish();
    if (relay != null) {
      relay.finish();
    }
    task.finish();
    context.count(StageJob.ROWS_IN, rows + sieve.map(Sieve::dropped).orElse(0L));
    context.count(StageJob.ROWS_OUT, onlyMaps ? passedOn : 0);
    if (onlyMaps && !writesResult) {
      task.endFile(passedOn);
    }
  }

  @Override
  public void close() {}
}
