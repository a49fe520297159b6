package dev.troupe.mapreduce.task.join;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Mapper;

/**
 * Emits a row as its own key and value; {@link JoinTypes} has the codecs that make the difference.
 */
public abstract class JoinMapper<R> implements Mapper<Long, R, Object, Object> {
  JoinMapper() {}

  @Override
  public void map(Long position, R row, Context<Object, Object> context) {
    context.emit(row, row);
  }

  /** For the left table. */
  public static final class Left<R> extends JoinMapper<R> {}

  /** For the right table. */
  public static final class Right<R> extends JoinMapper<R> {}
}
