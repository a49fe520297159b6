package dev.troupe.mapreduce.pipeline;

import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.OutputKind;
import dev.troupe.mapreduce.pipeline.aggregate.Aggregation;
import dev.troupe.mapreduce.pipeline.aggregate.Aggregator;
import dev.troupe.mapreduce.pipeline.aggregate.ResultRow;
import dev.troupe.mapreduce.pipeline.composed.Functions;
import dev.troupe.mapreduce.pipeline.join.BucketJoin;
import dev.troupe.mapreduce.pipeline.join.JoinKind;
import dev.troupe.mapreduce.pipeline.join.JoinSide;
import dev.troupe.mapreduce.pipeline.join.JoinSpec;
import dev.troupe.mapreduce.pipeline.operator.GroupKey;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.operator.RowSteps;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.Step;
import dev.troupe.mapreduce.pipeline.operator.Where;
import dev.troupe.mapreduce.pipeline.plan.Destination;
import dev.troupe.mapreduce.pipeline.plan.Node;
import dev.troupe.mapreduce.pipeline.plan.Planner;
import dev.troupe.mapreduce.pipeline.review.Review;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.util.List;
import java.util.Optional;

/**
 * Rows that a pipeline will have. Each method returns a new table, and a table may be used more
 * than once. Rows and keys have the types that columns may have, or are records of them.
 */
public final class Table<T> {
  private final Node node;
  private final boolean broadcast;
  private final Review review;

  Table(Node node, boolean broadcast, Review review) {
    review.made(node, node.sources());
    this.review = review;
    this.node = node;
    this.broadcast = broadcast;
  }

  /** Marks a copy of the table for a broadcast. */
  private Table(Table<T> small) {
    node = small.node;
    broadcast = true;
    review = small.review;
  }

  Node node() {
    return node;
  }

  /** Keeps the rows that pass the test. */
  public Table<T> filter(Filter<T> test) {
    return then(new RowSteps.Filtering(UserFunction.of(test)), node.type());
  }

  /**
   * Keeps the rows whose column meets the condition. With a method reference such as {@code
   * Sale::day}, and before any other step than a filter, it also skips folders and row groups.
   */
  public <V> Table<T> where(Fn<T, V> column, Condition<V> condition) {
    return then(Where.of(UserFunction.of(column), condition.values()), node.type());
  }

  /** Makes one row of each. */
  public <R> Table<R> map(Fn<T, R> function) {
    UserFunction own = UserFunction.of(function);
    return then(new RowSteps.Mapping(own), own.result());
  }

  /** Makes any number of rows of each; Java erases their type, so you name it. */
  public <R> Table<R> flatMap(Class<R> type, Fn<T, Iterable<R>> function) {
    return then(new RowSteps.FlatMapping(UserFunction.of(function)), RowType.of(type));
  }

  /** The rows of both tables, with their repeats. */
  public Table<T> union(Table<T> other) {
    if (!node.type().equals(other.node.type())) {
      throw Site.ofCaller()
          .mistake(
              "union needs one type of rows, not %s and %s"
                  .formatted(node.type(), other.node.type()));
    }
    return new Table<>(new Node.Union(List.of(node, other.node), node.type()), broadcast, review);
  }

  /** One of each set of equal rows. */
  public Table<T> distinct() {
    return shuffled(OrderedRows.distinct(node.type(), Site.ofCaller()), node.type());
  }

  /** Puts the rows with equal keys together. Missing keys are one group. */
  public <K> Groups<K, T> groupBy(Fn<T, K> key) {
    return new Groups<>(this, GroupKey.of(UserFunction.of(key)));
  }

  /** One row with the aggregate of all rows, also if there are none. */
  public <R> Table<R> aggregate(Aggregate<T, R> aggregate) {
    return aggregated(
        GroupKey.NONE, List.of(aggregate.aggregator()), ResultRow.alone(aggregate.aggregator()));
  }

  /** One record whose components are these aggregates of all rows, also if there are none. */
  @SafeVarargs
  @SuppressWarnings("varargs") // The array is only read.
  public final <R extends Record> Table<R> aggregate(
      Class<R> result, Aggregate<T, ?>... aggregates) {
    return aggregated(GroupKey.NONE, result, List.of(aggregates));
  }

  /** All rows in this order, which the output's files keep one after the other. */
  public Table<T> sort(Ordering<T> order) {
    return shuffled(OrderedRows.sort(node.type(), order.key(), Site.ofCaller()), node.type());
  }

  /** The first rows in this order. */
  public Table<T> top(int count, Ordering<T> order) {
    return new Groups<Nothing, T>(this, GroupKey.NONE).top(count, order);
  }

  /**
   * Marks a small table. As the right side of a join it is copied to each task, so the left side
   * needs no shuffle. It may take a quarter of a task's heap.
   */
  public Table<T> broadcast() {
    return new Table<>(this);
  }

  /**
   * A row for each pair of rows with equal keys. As in SQL, a key with a missing part equals none.
   * It is fastest with the smaller table on the right.
   *
   * @param key of this table; an {@code int} equals a {@code long}, an {@code Optional} its value,
   *     and a record any other whose components do
   */
  public <U, A, B, R> Table<R> join(
      Table<U> right, Fn<T, A> key, Fn<U, B> rightKey, Fn2<T, U, R> result) {
    return joined(JoinKind.INNER, right, key, rightKey, result);
  }

  /** Like {@link #join}, and a row for each row of this table that has no partner. */
  public <U, A, B, R> Table<R> leftJoin(
      Table<U> right, Fn<T, A> key, Fn<U, B> rightKey, Fn2<T, Optional<U>, R> result) {
    return joined(JoinKind.LEFT, right, key, rightKey, result);
  }

  /** Like {@link #join}, and a row for each row of either table that has no partner. */
  public <U, A, B, R> Table<R> fullJoin(
      Table<U> right, Fn<T, A> key, Fn<U, B> rightKey, Fn2<Optional<T>, Optional<U>, R> result) {
    return joined(JoinKind.FULL, right, key, rightKey, result);
  }

  /** The rows that have a partner in the right table, each once, as with SQL's {@code EXISTS}. */
  public <U, A, B> Table<T> semiJoin(Table<U> right, Fn<T, A> key, Fn<U, B> rightKey) {
    UserFunction left = Functions.left(node.type(), Site.ofCaller());
    return joinedWithKeys(right, reviewed(JoinKind.INNER, right, key, rightKey, left));
  }

  /**
   * The rows that have no partner in the right table, as with SQL's {@code NOT EXISTS}. So it keeps
   * a row whose key is missing.
   */
  public <U, A, B> Table<T> antiJoin(Table<U> right, Fn<T, A> key, Fn<U, B> rightKey) {
    UserFunction alone = Functions.leftIfAlone(node.type(), Site.ofCaller());
    return joinedWithKeys(right, reviewed(JoinKind.LEFT, right, key, rightKey, alone))
        .then(new RowSteps.FlatMapping(Functions.same(alone.result(), alone.site())), node.type());
  }

  /** A row for each pair of rows. One task makes them all, unless the right table is broadcast. */
  public <U, R> Table<R> crossJoin(Table<U> right, Fn2<T, U, R> result) {
    UserFunction key = Functions.constantKey(Site.ofCaller());
    return joined(
        right,
        JoinSpec.of(
            JoinKind.INNER,
            new JoinSide(node.type(), key),
            new JoinSide(right.node.type(), key),
            UserFunction.of(result)));
  }

  /**
   * Makes this table the pipeline's result, or one of {@link Output#all several}.
   *
   * @param foldersBy columns whose values name folders such as {@code day=2026-12-01}
   */
  public Output write(OutputKind kind, String... foldersBy) {
    Destination.Result result =
        Destination.of(kind, List.of(foldersBy), node.type(), Site.ofCaller());
    return new Output(List.of(new Planner.Goal(node, result)), List.of(node), review);
  }

  private <R> Table<R> joined(
      JoinKind kind, Table<?> right, Object key, Object rightKey, Object result) {
    return joined(right, reviewed(kind, right, key, rightKey, UserFunction.of(result)));
  }

  private JoinSpec reviewed(
      JoinKind kind, Table<?> right, Object key, Object rightKey, UserFunction result) {
    JoinSpec join =
        JoinSpec.of(
            kind,
            new JoinSide(node.type(), UserFunction.of(key)),
            new JoinSide(right.node.type(), UserFunction.of(rightKey)),
            result);
    review.joined(join, node, right.node);
    return join;
  }

  /** Joins with the right table's distinct keys, so that no row has more than one partner. */
  private <R> Table<R> joinedWithKeys(Table<?> right, JoinSpec join) {
    UserFunction key = join.right().key();
    Table<?> keys = right.then(new RowSteps.Mapping(key), key.result()).distinct();
    JoinSide ofKeys = new JoinSide(key.result(), Functions.same(key.result(), key.site()));
    return joined(
        right.broadcast ? keys.broadcast() : keys,
        JoinSpec.of(join.kind(), join.left(), ofKeys, join.result()));
  }

  private <R> Table<R> joined(Table<?> right, JoinSpec join) {
    if (broadcast && !right.broadcast) {
      throw join.site().mistake("only the right table of a join can be broadcast: swap the two");
    }
    return new Table<>(
        right.broadcast
            ? new Node.Broadcast(node, right.node, join.checkedForBroadcast())
            : new Node.Shuffled(
                List.of(node, right.node), BucketJoin.of(join), join.result().result()),
        false,
        review);
  }

  <R> Table<R> aggregated(GroupKey key, Class<R> result, List<Aggregate<T, ?>> aggregates) {
    List<Aggregator> all = aggregates.stream().map(Aggregate::aggregator).toList();
    return aggregated(key, all, ResultRow.record(result, key, all, Site.ofCaller()));
  }

  <R> Table<R> aggregated(GroupKey key, List<Aggregator> aggregators, ResultRow row) {
    return shuffled(
        Aggregation.of(node.type(), key, aggregators, row, Site.ofCaller()), row.type());
  }

  <R> Table<R> shuffled(Shuffle shuffle, RowType type) {
    return new Table<>(new Node.Shuffled(List.of(node), shuffle, type), false, review);
  }

  private <R> Table<R> then(Step step, RowType type) {
    return new Table<>(new Node.Stepped(node, step, type), broadcast, review);
  }
}
