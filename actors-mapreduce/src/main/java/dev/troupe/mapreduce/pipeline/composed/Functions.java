package dev.troupe.mapreduce.pipeline.composed;

import dev.troupe.mapreduce.pipeline.Fn;
import dev.troupe.mapreduce.pipeline.Fn2;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.Site;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import java.util.List;
import java.util.Optional;

/**
 * Functions that stand in a plan where a user's would. They are records and not lambdas, so that a
 * worker of a later release finds them under the same names.
 */
public final class Functions {
  private Functions() {}

  /** Returns its argument, which has this type. */
  public static UserFunction same(RowType type, Site site) {
    return new UserFunction(new Same(), type, null, site);
  }

  /** The key of a cross join, which all rows share. */
  public static UserFunction constantKey(Site site) {
    return new UserFunction(new ConstantKey(), RowType.of(Long.class), null, site);
  }

  /** The left row of a join's pair. */
  public static UserFunction left(RowType rows, Site site) {
    return new UserFunction(new Left(), rows, null, site);
  }

  /** A list that has the left row of a left join if that has no partner, and else is empty. */
  public static UserFunction leftIfAlone(RowType rows, Site site) {
    return new UserFunction(new LeftIfAlone(), rows.list(), null, site);
  }

  private record Same() implements Fn<Object, Object> {
    @Override
    public Object apply(Object value) {
      return value;
    }
  }

  private record ConstantKey() implements Fn<Object, Long> {
    @Override
    public Long apply(Object row) {
      return 0L;
    }
  }

  private record Left() implements Fn2<Object, Object, Object> {
    @Override
    public Object apply(Object left, Object right) {
      return left;
    }
  }

  private record LeftIfAlone() implements Fn2<Object, Optional<?>, List<Object>> {
    @Override
    public List<Object> apply(Object left, Optional<?> right) {
      return right.isEmpty() ? List.of(left) : List.of();
    }
  }
}
