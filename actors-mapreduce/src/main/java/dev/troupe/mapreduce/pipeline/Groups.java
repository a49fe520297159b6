package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.pipeline.aggregate.ResultRow;
import dev.troupe.mapreduce.pipeline.aggregate.Running;
import dev.troupe.mapreduce.pipeline.composed.Offsets;
import dev.troupe.mapreduce.pipeline.composed.Ranks;
import dev.troupe.mapreduce.pipeline.operator.GroupKey;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.util.List;
import java.util.Optional;

/**
 * The rows of a table, by their keys. A group may be larger than memory, and so may their number.
 */
public final class Groups<K, T> {
  private final Table<T> table;
  private final GroupKey key;

  Groups(Table<T> table, GroupKey key) {
    this.table = table;
    this.key = key;
  }

  /** A row for each group, made of its key and its aggregate. */
  public <V, R> Table<R> aggregate(Aggregate<T, V> aggregate, Fn2<K, V, R> result) {
    return table.aggregated(
        key, List.of(aggregate.aggregator()), ResultRow.function(UserFunction.of(result)));
  }

  /**
   * A record for each group.
   *
   * @param result its components are the key, or those of the key's record, and then the aggregates
   */
  @SafeVarargs
  @SuppressWarnings("varargs") // The array is only read.
  public final <R extends Record> Table<R> aggregate(
      Class<R> result, Aggregate<T, ?>... aggregates) {
    return table.aggregated(key, result, List.of(aggregates));
  }

  /** The first rows of each group in this order. */
  public Table<T> top(int count, Ordering<T> order) {
    RowType type = table.node().type();
    return table.shuffled(OrderedRows.top(type, key, order.key(), count, Site.ofCaller()), type);
  }

  /** Shows a function each group's rows in this order, as for sessions. */
  public <R> Table<R> inOrder(Ordering<T> order, Class<R> result, GroupFn<K, T, R> function) {
    return table.shuffled(
        OrderedRows.groups(
            table.node().type(), key, order.key(), UserFunction.of(function), "inOrder"),
        RowType.of(result));
  }

  /**
   * A row for each row and its number in this order, which begins with 1 in each group. The rows of
   * a tie are numbered as their table has them.
   */
  public <R> Table<R> rowNumber(Ordering<T> order, Fn2<T, Long, R> result) {
    return ranked(Ranks.Kind.ROW_NUMBER, order, result);
  }

  /** Like {@link #rowNumber}, but a tie shares its first number: 1, 1, 3. */
  public <R> Table<R> rank(Ordering<T> order, Fn2<T, Long, R> result) {
    return ranked(Ranks.Kind.RANK, order, result);
  }

  /** Like {@link #rank}, but without a gap after a tie: 1, 1, 2. */
  public <R> Table<R> denseRank(Ordering<T> order, Fn2<T, Long, R> result) {
    return ranked(Ranks.Kind.DENSE_RANK, order, result);
  }

  /** A row for each row and the one before it in this order; a group's first row has none. */
  public <R> Table<R> lag(Ordering<T> order, Fn2<T, Optional<T>, R> result) {
    return lag(1, order, result);
  }

  /** Likewise with the row that comes so many rows earlier, from 1 to 10,000. */
  public <R> Table<R> lag(int offset, Ordering<T> order, Fn2<T, Optional<T>, R> result) {
    return paired(new Offsets(false, offset, UserFunction.of(result)), order);
  }

  /** A row for each row and the one after it in this order; a group's last row has none. */
  public <R> Table<R> lead(Ordering<T> order, Fn2<T, Optional<T>, R> result) {
    return lead(1, order, result);
  }

  /** Likewise with the row that comes so many rows later, from 1 to 10,000. */
  public <R> Table<R> lead(int offset, Ordering<T> order, Fn2<T, Optional<T>, R> result) {
    return paired(new Offsets(true, offset, UserFunction.of(result)), order);
  }

  /**
   * A row for each row and the aggregate of its group's rows up to it in this order. The rows of a
   * tie count one by one, as with SQL's {@code ROWS UNBOUNDED PRECEDING}.
   *
   * @param aggregate any but a percentile or a {@code collect}
   */
  public <V, R> Table<R> running(
      Ordering<T> order, Aggregate<T, V> aggregate, Fn2<T, V, R> result) {
    UserFunction own = UserFunction.of(result);
    return table.shuffled(
        new Running(table.node().type(), key, order.key(), aggregate.aggregator(), own),
        own.result());
  }

  private <R> Table<R> paired(Offsets offsets, Ordering<T> order) {
    return table.shuffled(
        offsets.shuffle(table.node().type(), key, order.key()), offsets.result().result());
  }

  private <R> Table<R> ranked(Ranks.Kind kind, Ordering<T> order, Fn2<T, Long, R> result) {
    UserFunction own = UserFunction.of(result);
    return table.shuffled(Ranks.of(kind, table.node().type(), key, order.key(), own), own.result());
  }
}
