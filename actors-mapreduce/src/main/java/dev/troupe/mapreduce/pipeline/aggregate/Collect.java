package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The list of a group's values. The shuffle sorts them, and only the reduce task holds them. */
public final class Collect extends Aggregator {
  private static final long serialVersionUID = 1;

  /** Of a set, and of each of its entries beside the value's bytes. */
  private static final int ENTRY_BYTES = 128;

  /** Of an object and the reference to it, beside its content. */
  private static final int OBJECT_BYTES = 48;

  private final UserFunction value;
  private final SortKey order;
  private final boolean distinct;

  private Collect(UserFunction value, SortKey order, boolean distinct) {
    value.result().checked(value.site(), "the values");
    this.value = value;
    this.order = order;
    this.distinct = distinct;
  }

  /** All values, in this order of their rows, and then in their own. */
  public static Aggregator all(UserFunction value, SortKey order) {
    return new Collect(value, order, false);
  }

  /** Each value once, in their own order. */
  public static Aggregator distinct(UserFunction value) {
    return new Collect(value, SortKey.NONE, true);
  }

  @Override
  RowType result() {
    return value.result().list();
  }

  @Override
  boolean needsSortedValues() {
    return true;
  }

  @Override
  States open(RowType rows, Scope scope) {
    return new Accumulators(scope, accumulators(scope));
  }

  private Supplier<Accumulator> accumulators(Scope scope) {
    SortedValues values = new SortedValues(value, order, scope);
    // A char may take two bytes, and one byte of a nested list may become an object.
    Weight weight =
        new Weight(
            OBJECT_BYTES * objectsOf(value.result()),
            value.result().hasCollections() ? OBJECT_BYTES / 4 : 2);
    return () -> {
      Values state = new Values(values, weight, scope);
      values.channel().deliverTo(state);
      scope.charge(ENTRY_BYTES);
      return state;
    };
  }

  private static long objectsOf(RowType type) {
    return 1
        + Stream.concat(type.arguments().stream(), type.components().stream())
            .mapToLong(Collect::objectsOf)
            .sum();
  }

  /** Estimates the memory of a value from the number of its bytes. */
  private record Weight(long fixed, long perByte) {}

  private final class Values implements Accumulator {
    private final SortedValues values;
    private final Weight weight;
    private final Scope scope;
    private final Set<ByteBuffer> sent = new HashSet<>();
    private final List<Object> list = new ArrayList<>();
    private ByteBuffer last;

    Values(SortedValues values, Weight weight, Scope scope) {
      this.values = values;
      this.weight = weight;
      this.scope = scope;
    }

    @Override
    public void add(Object row) {
      ByteSink entry = values.entryOf(row);
      if (distinct) {
        if (!sent.add(ByteBuffer.wrap(entry.toBytes()))) {
          return;
        }
        scope.charge((long) ENTRY_BYTES + entry.length());
      }
      values.channel().send(entry);
    }

    @Override
    public void write(ByteSink out) {}

    @Override
    public void merge(ByteSource in) {}

    @Override
    public void receive(ByteSource entry) {
      ByteBuffer place = SortedValues.readOrder(entry);
      if (!distinct || !place.equals(last)) {
        scope.collected(weight.fixed + weight.perByte * (entry.remaining() - Integer.BYTES));
        list.add(values.readValue(entry));
      }
      last = place;
    }

    @Override
    public Object result() {
      return list;
    }
  }
}
