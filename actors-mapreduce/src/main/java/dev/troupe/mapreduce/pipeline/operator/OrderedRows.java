package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.GroupFn;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.Iterator;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The shuffle that sorts rows within their groups. A sort has one group, a top keeps the first rows
 * of each, and a distinct is the first row of each group of equal rows.
 *
 * @param limit how many rows of each group are kept
 * @param function takes each group's rows; null if they pass as they are
 */
public record OrderedRows(
    RowType rows,
    GroupKey key,
    SortKey order,
    long limit,
    UserFunction function,
    Partitioning partitioning,
    String describe,
    Site site)
    implements Shuffle {
  private static final long ALL = Long.MAX_VALUE;

  /** All rows in one order. */
  public static Shuffle sort(RowType rows, SortKey order, Site site) {
    return of(rows, GroupKey.NONE, order, ALL, null, Partitioning.RANGE, "sort", site);
  }

  /** All rows in one file, as they come. */
  public static Shuffle gather(RowType rows, Site site) {
    return of(rows, GroupKey.NONE, SortKey.NONE, ALL, null, Partitioning.SINGLE, "broadcast", site);
  }

  /** Likewise for a result. */
  public static Shuffle oneFile(RowType rows, Site site) {
    return of(rows, GroupKey.NONE, SortKey.NONE, ALL, null, Partitioning.SINGLE, "one file", site);
  }

  /** One of each set of equal rows. */
  public static Shuffle distinct(RowType rows, Site site) {
    GroupKey whole = new GroupKey(null, rows);
    return of(rows, whole, SortKey.NONE, 1, null, Partitioning.HASH, "distinct", site);
  }

  /** The first rows of each group. */
  public static Shuffle top(RowType rows, GroupKey key, SortKey order, int count, Site site) {
    if (count < 1) {
      throw site.mistake("top takes at least 1 row, not " + count);
    }
    Partitioning partitioning = key.isNone() ? Partitioning.SINGLE : Partitioning.HASH;
    return of(rows, key, order, count, null, partitioning, "top " + count, site);
  }

  /** The results of a function that sees each group. */
  public static Shuffle groups(
      RowType rows, GroupKey key, SortKey order, UserFunction function, String name) {
    return of(rows, key, order, ALL, function, Partitioning.HASH, name, function.site());
  }

  private static Shuffle of(
      RowType rows,
      GroupKey key,
      SortKey order,
      long limit,
      UserFunction function,
      Partitioning partitioning,
      String name,
      Site site) {
    rows.checked(site, "the rows");
    return new OrderedRows(
        rows, key, order, limit, function, partitioning, name + " at " + site, site);
  }

  /** Whether it keeps the first rows of a whole table. */
  public boolean isTopOfAll() {
    return key.isNone() && limit != ALL;
  }

  @Override
  public Sink sender(int table, Task task) {
    if (limit != ALL) {
      Pairs pairs = task.sendsBlocks() ? new PairBlocks(task, false) : Pairs.single(task);
      return new GroupSender(out -> new FirstRows(this, out, task), pairs, task);
    }
    Function<Object, Object> keyOf = key.code();
    Codec<Object> keys = key.type().keyCodec();
    BiConsumer<Object, ByteSink> orderOf = order.writer();
    Codec<Object> codec = rows.codec();
    ByteSink group = task.newSink();
    ByteSink place = task.newSink();
    ByteSink value = task.newSink();
    Pairs out = Pairs.single(task);
    return row -> {
      group.clear();
      keys.write(keyOf.apply(row), group);
      place.clear();
      orderOf.accept(row, place);
      value.clear();
      codec.write(row, value);
      out.add(group, place, value);
    };
  }

  @Override
  public Relay relay(Task task) {
    return limit != ALL && task.sendsBlocks() ? new PairBlocks(task, false).relay() : task::emit;
  }

  @Override
  public Receiver receiver(Consumer<Object> next, Task task) {
    return limit != ALL && task.receivesBlocks()
        ? new GroupReceiver(out -> new FirstRows(this, out, task), ofSorted(next, task), next, task)
        : ofSorted(next, task);
  }

  private Receiver ofSorted(Consumer<Object> next, Task task) {
    Codec<Object> codec = rows.codec();
    if (function == null) {
      return (group, values) -> {
        for (long count = 0; count < limit && values.hasNext(); count++) {
          next.accept(codec.read(new ByteSource(values.next())));
          task.alive();
        }
      };
    }
    Codec<Object> keys = key.type().keyCodec();
    GroupFn<Object, Object, Object> code = function.as();
    return (group, values) ->
        code.apply(
            keys.read(new ByteSource(group.group())),
            new Decoded(values, codec, task)::once,
            row -> {
              next.accept(function.nonNull(row));
              task.alive();
            });
  }

  /** The rows of one group. */
  private static final class Decoded implements Iterator<Object> {
    private final Iterator<byte[]> values;
    private final Codec<Object> codec;
    private final Task task;
    private boolean taken;

    Decoded(Iterator<byte[]> values, Codec<Object> codec, Task task) {
      this.task = task;
      this.values = values;
      this.codec = codec;
    }

    Iterator<Object> once() {
      if (taken) {
        throw new IllegalStateException(
            "you can go through a group's rows only once; keep those that you need again");
      }
      taken = true;
      return this;
    }

    @Override
    public boolean hasNext() {
      return values.hasNext();
    }

    @Override
    public Object next() {
      task.alive();
      return codec.read(new ByteSource(values.next()));
    }
  }
}
