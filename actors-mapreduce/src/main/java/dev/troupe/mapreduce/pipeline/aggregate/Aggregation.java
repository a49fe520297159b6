package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.GroupKey;
import dev.troupe.mapreduce.pipeline.operator.GroupTable;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Sink;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The shuffle that aggregates. The map side keeps live accumulators for each group, and sends their
 * states. A value's first byte is 0 for the states, and else the number of its channel.
 */
public record Aggregation(
    RowType rows, GroupKey key, List<Aggregator> aggregators, ResultRow result, Site site)
    implements Shuffle {
  private static final int MOST_AGGREGATES = 255;
  private static final int ACCUMULATOR_BYTES = 128;

  /** Throws the user's mistake if the aggregates cannot take such rows. */
  public static Shuffle of(
      RowType rows, GroupKey key, List<Aggregator> aggregators, ResultRow result, Site site) {
    if (aggregators.size() > MOST_AGGREGATES) {
      throw site.mistake("there can be at most " + MOST_AGGREGATES + " aggregates at once");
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

  @Override
  public Sink sender(int table, Task task) {
    return new MapSide(task);
  }

  @Override
  public Receiver receiver(Consumer<Object> next, Task task) {
    return new ReduceSide(next, task);
  }

  private Supplier<Accumulator[]> open(Scope scope) {
    List<Supplier<Accumulator>> each =
        aggregators.stream().map(aggregator -> aggregator.open(rows, scope)).toList();
    return () -> {
      Accumulator[] all = new Accumulator[each.size()];
      Arrays.setAll(all, i -> each.get(i).get());
      return all;
    };
  }

  @SuppressWarnings("ArrayRecordComponent") // It is never compared.
  private record Group(byte[] key, Accumulator[] states) {}

  private final class MapSide implements Sink, Scope {
    private final Task task;
    private final ByteSink value;
    private final GroupTable<Group> groups;
    private final Supplier<Accumulator[]> accumulators;
    private int channels;
    private Group current;

    MapSide(Task task) {
      this.task = task;
      value = task.newSink();
      groups = new GroupTable<>(key, task, this::newGroup);
      accumulators = open(this);
    }

    private Group newGroup(byte[] bytes) {
      groups.charge((long) ACCUMULATOR_BYTES * aggregators.size());
      return new Group(bytes, accumulators.get());
    }

    @Override
    public void accept(Object row) {
      current = groups.of(row);
      for (Accumulator state : current.states) {
        state.add(row);
      }
      if (groups.isFull()) {
        finish();
      }
    }

    @Override
    public void finish() {
      groups.drain(
          group -> {
            value.clear();
            value.put(0);
            for (Accumulator state : group.states) {
              state.write(value);
            }
            task.emit(new ShuffleKey(group.key, ShuffleKey.none()), value.toBytes());
          });
    }

    @Override
    public Channel channel(boolean sorted) {
      byte number = (byte) ++channels;
      return new Channel() {
        @Override
        public void send(ByteSink own) {
          value.clear();
          value.put(number);
          value.put(own.array(), 0, own.length());
          byte[] bytes = value.toBytes();
          task.emit(new ShuffleKey(current.key, sorted ? bytes : new byte[] {number}), bytes);
        }
      };
    }

    @Override
    public void charge(long bytes) {
      groups.charge(bytes);
    }

    @Override
    public ByteSink newSink() {
      return task.newSink();
    }
  }

  private final class ReduceSide implements Receiver, Scope {
    private final Consumer<Object> next;
    private final Task task;
    private final Codec<Object> keys = key.type().keyCodec();
    private final List<Accumulator> receivers = new ArrayList<>();
    private final Supplier<Accumulator[]> accumulators;
    private final long mostCollected;
    private long collected;

    /** Null before the first group. */
    private ShuffleKey current;

    ReduceSide(Consumer<Object> next, Task task) {
      this.next = next;
      this.task = task;
      mostCollected = Task.quarterOfHeap(task.parameters());
      accumulators = open(this);
    }

    @Override
    public void group(ShuffleKey group, Iterator<byte[]> values) {
      current = group;
      collected = 0;
      Accumulator[] states = accumulators.get();
      while (values.hasNext()) {
        ByteSource in = new ByteSource(values.next());
        task.alive();
        int channel = in.next();
        if (channel > 0) {
          receivers.get(channel - 1).receive(in);
          continue;
        }
        for (Accumulator state : states) {
          state.merge(in);
        }
      }
      Object[] results = new Object[states.length];
      Arrays.setAll(results, i -> states[i].result());
      next.accept(result.make(currentKey(), results));
    }

    private Object currentKey() {
      return keys.read(new ByteSource(current.group()));
    }

    @Override
    public void collected(long bytes) {
      collected += bytes;
      if (collected > mostCollected) {
        throw site.mistake(
            "the collected values of %.200s need more than %s MB, a quarter of a task's heap; go through them with inOrder, keep fewer with top, or raise -D job.heap-megabytes"
                .formatted(
                    key.isNone() ? "the table" : "the group " + currentKey(), mostCollected >> 20));
      }
    }

    /** As in SQL, the aggregate of a whole table has its row also if the table is empty. */
    @Override
    public void finish() {
      if (key.isNone() && current == null) {
        group(new ShuffleKey(ShuffleKey.none(), ShuffleKey.none()), Collections.emptyIterator());
      }
    }

    @Override
    public Channel channel(boolean sorted) {
      int index = receivers.size();
      receivers.add(null);
      return new Channel() {
        @Override
        public void deliverTo(Accumulator receiver) {
          receivers.set(index, receiver);
        }
      };
    }

    @Override
    public ByteSink newSink() {
      return task.newSink();
    }
  }
}
