package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.io.Serializable;
import java.util.function.Function;

/**
 * The key by which rows are grouped.
 *
 * @param function null if all rows are one group, or if the row is its own key
 */
public record GroupKey(UserFunction function, RowType type) implements Serializable {
  /** All rows are one group. */
  public static final GroupKey NONE = new GroupKey(null, RowType.of(Nothing.class));

  /** Throws the user's mistake if the function's results cannot be keys. */
  public static GroupKey of(UserFunction function) {
    return new GroupKey(function, function.result().checked(function.site(), "the key"));
  }

  /** Whether all rows are one group. */
  public boolean isNone() {
    return function == null && type.raw() == Nothing.class;
  }

  /** Gives a row's key. */
  public Function<Object, Object> code() {
    if (function == null) {
      return isNone() ? row -> Nothing.NOTHING : row -> row;
    }
    Function<Object, Object> code = function.as();
    return row -> function.nonNull(code.apply(row));
  }
}
