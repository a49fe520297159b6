package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.Columns;
import dev.troupe.mapreduce.pipeline.operator.GroupReceiver;
import dev.troupe.mapreduce.pipeline.operator.GroupTable;
import dev.troupe.mapreduce.pipeline.operator.Pairs;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.ShuffleKey;
import dev.troupe.mapreduce.pipeline.operator.Task;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.sort.KeyTable;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The states of an {@link Aggregation} in one task. A pair without an order has a group's states,
 * and any other pair a value of a channel, whose number is its first byte.
 */
final class AggregateTable extends GroupTable implements Scope {
  /** Begins the states that an earlier stage has stored, if they are among compact ones. */
  static final byte RELAYED = 1;

  private final Aggregation aggregation;
  private final Task task;
  private final Pairs out;
  private final States.Layout layout;
  private final boolean merges;
  private final long mostCollected;
  private final long mostDifferent;
  private final Cells cells = new Cells();
  private final List<Receiver> receivers = new ArrayList<>();
  private final States[] states;
  private final int[] groups = new int[RowBatch.MAX_ROWS];
  private final Codec<Object> keys;
  private final ByteSink order;
  private final ByteSink value;
  private final ByteSource source = new ByteSource();

  /** The values to be counted of the current bucket: the length of a group, it, and the value. */
  private final KeyTable different = new KeyTable();

  private boolean bucketOverflows;
  private int current;

  /** The key of the group that {@link #ofSorted} is at, and the memory of its lists. */
  private byte[] sorted;

  private long collected;

  /**
   * Makes an empty table.
   *
   * @param layout of the states that it writes
   * @param merges whether it is on the reduce side, where a state may have any size
   */
  AggregateTable(
      Aggregation aggregation, Pairs out, States.Layout layout, boolean merges, Task task) {
    super(aggregation.key(), task);
    this.aggregation = aggregation;
    this.out = out;
    this.layout = layout;
    this.merges = merges;
    this.task = task;
    mostDifferent = task.memory() / 16;
    mostCollected = Task.quarterOfHeap(task.parameters());
    keys = aggregation.key().type().keyCodec();
    order = newSink();
    value = newSink();
    states =
        aggregation.aggregators().stream()
            .map(aggregator -> aggregator.open(aggregation.rows(), this))
            .toArray(States[]::new);
  }

  @Override
  protected void begin(int group) {
    cells.begin();
    charge(cells.groupBytes());
  }

  @Override
  protected long touch(int group) {
    return cells.touch(group);
  }

  @Override
  protected void add(Object row) {
    current = groupOf(row);
    for (States own : states) {
      own.add(current, row);
    }
  }

  @Override
  protected boolean takesColumns(Predicate<UserFunction> isColumn) {
    return hasKeyInColumns(isColumn)
        && Stream.of(states).allMatch(own -> own.takesColumns(isColumn));
  }

  @Override
  protected void addAll(Columns batch) {
    groupsOf(batch, groups);
    for (States own : states) {
      own.addAll(groups, batch);
    }
  }

  @Override
  protected void write(int group, ByteSink key) {
    order.clear();
    value.clear();
    value.put(0);
    for (States own : states) {
      own.write(group, layout, value);
    }
    out.add(key, order, value);
  }

  @Override
  protected void merge(ByteSource key, ByteSource place, ByteSource in) {
    if (place.remaining() > 0) {
      remember(key, in);
    } else {
      int group = groupOf(key.array(), key.advance(0), key.remaining());
      merge(group, in.next() == RELAYED ? States.Layout.FIXED : States.Layout.COMPACT, in);
    }
  }

  private void merge(int group, States.Layout written, ByteSource in) {
    for (States own : states) {
      own.merge(group, written, in);
    }
  }

  /** Equal values of a group share a bucket, so the buckets' counts add up. */
  private void remember(ByteSource key, ByteSource in) {
    value.clear();
    WholeNumbers.write(key.remaining(), value);
    value.put(key.array(), key.advance(0), key.remaining());
    value.put(in.array(), in.advance(0), in.remaining());
    different.number(value);
    if (different.bytes() > mostDifferent) {
      bucketOverflows = true;
      takeDifferent();
    }
  }

  @Override
  protected void endOfBucket() {
    if (receivers.isEmpty()) {
      super.endOfBucket(); // else a group has values in all buckets
    }
    takeDifferent();
    bucketOverflows = false;
  }

  /** Counts the values, or leaves all those of a bucket that overflows to the sort. */
  private void takeDifferent() {
    ByteSink entry = Task.unboundedSink();
    ByteSink key = Task.unboundedSink();
    long limit = GroupReceiver.limit(task);
    for (int number = 0; number < different.size(); number++) {
      entry.clear();
      different.write(number, entry);
      source.set(entry.array(), 0, entry.length());
      int length = (int) WholeNumbers.read(source);
      int from = source.advance(length);
      if (bucketOverflows) {
        key.clear();
        key.put(entry.array(), from, length);
        value.clear();
        value.put(entry.array(), from + length, source.remaining());
        out.add(key, value, value);
      } else {
        receivers.get(source.next() - 1).receiveDifferent(groupOf(entry.array(), from, length));
        if (bytes() > limit) {
          drain();
        }
      }
    }
    different.clear();
  }

  @Override
  protected void pass(int group, ByteSink key, Consumer<Object> next) {
    source.set(key.array(), 0, key.length());
    next.accept(row(group, source));
  }

  private Object row(int group, ByteSource key) {
    Object[] results = new Object[states.length];
    for (int i = 0; i < results.length; i++) {
      results[i] = states[i].result(group);
    }
    return aggregation.result().make(keys.read(key), results);
  }

  @Override
  protected void reset() {
    cells.clear();
    for (States own : states) {
      own.clear();
    }
  }

  /** Takes sorted pairs in the table's layout, one group at a time. The table has no other use. */
  Shuffle.Receiver ofSorted(Consumer<Object> next) {
    return new Shuffle.Receiver() {
      @Override
      public void group(ShuffleKey key, Iterator<byte[]> values) {
        sorted = key.group();
        collected = 0;
        reset();
        cells.begin();
        while (values.hasNext()) {
          ByteSource in = new ByteSource(values.next());
          task.alive();
          int channel = in.next();
          if (channel > 0) {
            receivers.get(channel - 1).receive(in);
          } else {
            merge(0, layout, in);
          }
        }
        next.accept(row(0, new ByteSource(sorted)));
      }

      /** As in SQL, the aggregate of a whole table has its row also if the table is empty. */
      @Override
      public void finish() {
        if (aggregation.key().isNone() && sorted == null) {
          group(new ShuffleKey(ShuffleKey.none(), ShuffleKey.none()), Collections.emptyIterator());
        }
      }
    };
  }

  @Override
  public void collected(long bytes) {
    collected += bytes;
    if (collected > mostCollected) {
      throw aggregation
          .site()
          .mistake(
              "the collected values of %.200s need more than %s MB, a quarter of a task's heap; go through them with inOrder, keep fewer with top, or raise -D job.heap-megabytes"
                  .formatted(
                      aggregation.key().isNone()
                          ? "the table"
                          : "the group " + keys.read(new ByteSource(sorted)),
                      mostCollected >> 20));
    }
  }

  @Override
  public Channel channel(boolean inOrder) {
    receivers.add(null);
    int number = receivers.size();
    return new Channel() {
      @Override
      public void send(ByteSink own) {
        send(current, own);
      }

      @Override
      public void send(int group, ByteSink own) {
        value.clear();
        value.put(number);
        value.put(own.array(), 0, own.length());
        order.clear();
        order.put(number);
        out.add(keyOf(group), inOrder ? value : order, value);
      }

      @Override
      public void deliverTo(Receiver receiver) {
        receivers.set(number - 1, receiver);
      }
    };
  }

  @Override
  public Cells cells() {
    return cells;
  }

  @Override
  public ByteSink newSink() {
    return merges ? Task.unboundedSink() : task.newSink();
  }
}
