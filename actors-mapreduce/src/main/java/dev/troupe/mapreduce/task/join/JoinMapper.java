package dev.troupe.mapreduce.task.join;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Mapper;
import org.apache.pekko.annotation.InternalApi;

/**
 * Emits a row as its own key and value; {@link JoinTypes} has the codecs that make the difference.
 */
@InternalApi
public abstract class JoinMapper<R> implements Mapper<Long, R, Object, Object> {
  JoinMapper() {}

  @Override
  public void map(Long position, R row, Context<Object, Object> context) {
    context.emit(row, row);
  }

  /** For the left table. */
  @InternalApi
  public static final class Left<R> extends JoinMapper<R> {}

  /** For the right table. */
  @InternalApi
  public static final class Right<R> extends JoinMapper<R> {}
}
