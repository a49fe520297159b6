package dev.troupe.mapreduce.pipeline.composed;

import dev.troupe.mapreduce.pipeline.GroupFn;
import dev.troupe.mapreduce.pipeline.operator.GroupKey;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The function that numbers a sorted group's rows. It holds only the order of the last row. */
public final class Ranks implements GroupFn<Object, Object, Object> {
  private static final long serialVersionUID = 1;

  /** Says which number the rows of a tie get, as the function of that name does in SQL. */
  public enum Kind {
    ROW_NUMBER("rowNumber"),
    RANK("rank"),
    DENSE_RANK("denseRank");

    private final String method;

    Kind(String method) {
      this.method = method;
    }
  }

  private final Kind kind;
  private final SortKey order;
  private final UserFunction result;

  // Each task has its own copy of the plan, and makes these for its first group.
  private transient BiConsumer<Object, ByteSink> writer;
  private transient ByteSink bytes;

  private Ranks(Kind kind, SortKey order, UserFunction result) {
    this.kind = kind;
    this.order = order;
    this.result = result;
  }

  /** The shuffle that passes each row with its number to the user's function. */
  public static Shuffle of(
      Kind kind, RowType rows, GroupKey key, SortKey order, UserFunction result) {
    UserFunction ranks =
        new UserFunction(new Ranks(kind, order, result), result.result(), null, result.site());
    return OrderedRows.groups(rows, key, order, ranks, kind.method);
  }

  @Override
  public void apply(Object key, Iterable<Object> rows, Consumer<Object> out) {
    BiFunction<Object, Long, Object> code = result.as();
    byte[] last = null;
    long position = 0;
    long rank = 0;
    for (Object row : rows) {
      position++;
      byte[] place = kind == Kind.ROW_NUMBER ? null : placeOf(row);
      if (place == null || !Arrays.equals(place, last)) {
        rank = kind == Kind.DENSE_RANK ? rank + 1 : position;
      }
      last = place;
      out.accept(code.apply(row, rank));
    }
  }

  /** The bytes that the shuffle has sorted by, so that just its ties are ties here. */
  private byte[] placeOf(Object row) {
    if (writer == null) {
      writer = order.writer();
      bytes = new ByteSink(Integer.MAX_VALUE - 8);
    }
    bytes.clear();
    writer.accept(row, bytes);
    return bytes.toBytes();
  }
}
