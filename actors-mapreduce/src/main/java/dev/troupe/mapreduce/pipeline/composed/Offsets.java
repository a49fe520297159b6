package dev.troupe.mapreduce.pipeline.composed;

import dev.troupe.mapreduce.pipeline.GroupFn;
import dev.troupe.mapreduce.pipeline.operator.GroupKey;
import dev.troupe.mapreduce.pipeline.operator.OrderedRows;
import dev.troupe.mapreduce.pipeline.operator.Shuffle;
import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The function that pairs each row of a sorted group with an earlier or a later one. It holds only
 * the rows between the two.
 */
public record Offsets(boolean leads, int offset, UserFunction result)
    implements GroupFn<Object, Object, Object> {
  private static final int MAX_OFFSET = 10_000;

  /** Throws the user's mistake for an offset out of range. */
  public Offsets {
    if (offset < 1 || offset > MAX_OFFSET) {
      throw result
          .site()
          .mistake(
              "lag and lead take an offset from 1 to %s, not %s".formatted(MAX_OFFSET, offset));
    }
  }

  /** The shuffle that passes each group to this function. */
  public Shuffle shuffle(RowType rows, GroupKey key, SortKey order) {
    UserFunction pairs = new UserFunction(this, result.result(), null, result.site());
    return OrderedRows.groups(rows, key, order, pairs, leads ? "lead" : "lag");
  }

  @Override
  public void apply(Object key, Iterable<Object> rows, Consumer<Object> out) {
    BiFunction<Object, Optional<Object>, Object> code = result.as();
    Queue<Object> held = new ArrayDeque<>();
    for (Object row : rows) {
      Object earlier = held.size() == offset ? held.remove() : null;
      if (!leads) {
        out.accept(code.apply(row, Optional.ofNullable(earlier)));
      } else if (earlier != null) {
        out.accept(code.apply(earlier, Optional.of(row)));
      }
      held.add(row);
    }
    if (leads) {
      held.forEach(row -> out.accept(code.apply(row, Optional.empty())));
    }
  }
}
