package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.GroupKey;
import dev.troupe.mapreduce.pipeline.operator.GroupReceiver;
import dev.troupe.mapreduce.pipeline.operator.GroupSender;
import dev.troupe.mapreduce.pipeline.operator.PairBlocks;
import dev.troupe.mapreduce.pipeline.operator.Pairs;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The shuffle that aggregates. The map side keeps states for each group in an {@link
 * AggregateTable}, and sends them.
 */
public record Aggregation(
    RowType rows, GroupKey key, List<Aggregator> aggregators, ResultRow result, Site site)
    implements Shuffle {
  private static final int MAX_AGGREGATES = 255;

  /** Throws the user's mistake if the aggregates cannot take such rows. */
  public static Shuffle of(
      RowType rows, GroupKey key, List<Aggregator> aggregators, ResultRow result, Site site) {
    if (aggregators.size() > MAX_AGGREGATES) {
      throw site.mistake("there can be at most " + MAX_AGGREGATES + " aggregates at once");
    }
    aggregators.forEach(aggregator -> aggregator.check(rows));
    return new Aggregation(rows, key, aggregators, result, site);
  }

  @Override
  public Partitioning partitioning() {
    return key.isNone() ? Partitioning.SINGLE : Partitioning.HASH;
  }

  @Override
  public String describe() {
    return "aggregate at " + site;
  }

  /** Values that are needed in order go through the engine's sort. */
  private boolean hasBlocks() {
    return aggregators.stream().noneMatch(Aggregator::needsValuesInOrder);
  }

  @Override
  public Sink sender(int table, Task task) {
    boolean inBlocks = hasBlocks() && task.sendsBlocks();
    States.Layout layout = inBlocks ? States.Layout.COMPACT : States.Layout.FIXED;
    return new GroupSender(
        out -> new AggregateTable(this, out, layout, false, task),
        inBlocks ? new PairBlocks(task, true) : Pairs.single(task),
        task);
  }

  @Override
  public Relay relay(Task task) {
    if (!(hasBlocks() && task.sendsBlocks())) {
      return task::emit;
    }
    Relay blocks = new PairBlocks(task, true).relay();
    return new Relay() {
      @Override
      public void accept(ShuffleKey stored, byte[] value) {
        if (stored.order().length == 0) {
          value[0] = AggregateTable.RELAYED;
        }
        blocks.accept(stored, value);
      }

      @Override
      public void finish() {
        blocks.finish();
      }
    };
  }

  @Override
  public Receiver receiver(Consumer<Object> next, Task task) {
    if (!(hasBlocks() && task.receivesBlocks())) {
      return new AggregateTable(this, null, States.Layout.FIXED, true, task).ofSorted(next);
    }
    Function<Pairs, AggregateTable> table =
        out -> new AggregateTable(this, out, States.Layout.COMPACT, true, task);
    return new GroupReceiver(table::apply, table.apply(null).ofSorted(next), next, task);
  }
}
