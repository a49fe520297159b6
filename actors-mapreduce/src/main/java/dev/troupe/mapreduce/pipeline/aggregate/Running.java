package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.GroupFn;
import dev.troupe.mapreduce.pipeline.operator.GroupKey;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The shuffle that passes each row of a sorted group with the aggregate of the rows up to it. */
public record Running(
    RowType rows, GroupKey key, SortKey order, Aggregator aggregator, UserFunction result)
    implements Shuffle {

  /** Throws the user's mistake if the aggregate cannot take such rows one by one. */
  public Running {
    aggregator.check(rows.checked(result.site(), "the rows"));
    if (aggregator.needsSortedValues()) {
      throw result
          .site()
          .mistake(
              "a percentile or a collect cannot be running, as it needs all earlier rows anew for each row; use inOrder");
    }
  }

  private Shuffle sorted(UserFunction function) {
    return OrderedRows.groups(rows, key, order, function, "running");
  }

  @Override
  public Sink sender(int table, Task task) {
    return sorted(result).sender(table, task);
  }

  @Override
  public Receiver receiver(Consumer<Object> next, Task task) {
    return sorted(new UserFunction(new InTask(task), result.result(), null, site()))
        .receiver(next, task);
  }

  @Override
  public Site site() {
    return result.site();
  }

  @Override
  public Partitioning partitioning() {
    return Partitioning.HASH;
  }

  @Override
  public String describe() {
    return "running at " + site();
  }

  /** Is both sides of an aggregation, so a channel's values arrive as they are sent. */
  private final class InTask implements GroupFn<Object, Object, Object>, Scope {
    private static final long serialVersionUID = 1;

    private final transient Task task;
    private final transient Cells cells = new Cells();
    private final transient States states;
    private final long maxBytes;
    private long bytes;

    InTask(Task task) {
      this.task = task;
      maxBytes = Task.quarterOfHeap(task.parameters());
      states = aggregator.open(rows, this);
    }

    @Override
    public void apply(Object own, Iterable<Object> group, Consumer<Object> out) {
      BiFunction<Object, Object, Object> code = result.as();
      bytes = 0;
      cells.clear();
      states.clear();
      cells.begin();
      for (Object row : group) {
        states.add(0, row);
        if (bytes > maxBytes) {
          throw result
              .site()
              .mistake(
                  "the running aggregate of the group %.200s needs more than %s MB, a quarter of a task's heap; raise -D job.heap-megabytes"
                      .formatted(own, maxBytes >> 20));
        }
        out.accept(code.apply(row, states.resultSoFar(0)));
      }
    }

    @Override
    public Channel channel(boolean sorted) {
      return new Channel() {
        private Scope.Receiver receiver;

        @Override
        public void send(ByteSink value) {
          receiver.receive(new ByteSource(value.toBytes()));
        }

        @Override
        public void deliverTo(Scope.Receiver next) {
          receiver = next;
        }
      };
    }

    @Override
    public Cells cells() {
      return cells;
    }

    @Override
    public void charge(long more) {
      bytes += more;
    }

    @Override
    public ByteSink newSink() {
      return task.newSink();
    }
  }
}
