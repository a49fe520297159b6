package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The least or the greatest value; of equal ones, such as 1.5 and 1.50, the first. */
public final class Extreme extends Aggregator {
  private static final long serialVersionUID = 1;

  private final UserFunction value;
  private final boolean greatest;

  private Extreme(UserFunction value, boolean greatest) {
    this.value = value;
    this.greatest = greatest;
  }

  /** Throws the user's mistake if the values cannot become bytes. */
  public static Aggregator of(UserFunction value, boolean greatest) {
    value.result().checked(value.site(), "the values");
    return new Extreme(value, greatest);
  }

  @Override
  RowType result() {
    return value.result();
  }

  @Override
  Supplier<Accumulator> open(RowType rows, Scope scope) {
    Codec<Object> codec = value.result().optional().codec();
    return () -> new Best(codec, scope);
  }

  private final class Best implements Accumulator {
    private final Codec<Object> codec;
    private final Scope scope;
    private Object best;

    Best(Codec<Object> codec, Scope scope) {
      this.codec = codec;
      this.scope = scope;
    }

    @Override
    public void add(Object row) {
      Function<Object, Object> code = value.as();
      offer(value.nonNull(code.apply(row)));
    }

    private void offer(Object next) {
      if (best == null
          || (greatest ? RowFilter.compare(next, best) : RowFilter.compare(best, next)) > 0) {
        if (next instanceof String text) {
          scope.charge(2L * (text.length() - (best == null ? 0 : ((String) best).length())));
        }
        best = next;
      }
    }

    @Override
    public void write(ByteSink out) {
      codec.writePart(Optional.ofNullable(best), out);
    }

    @Override
    public void merge(ByteSource in) {
      ((Optional<?>) codec.readPart(in)).ifPresent(this::offer);
    }

    @Override
    public Object result() {
      if (best == null) {
        throw value
            .site()
            .mistake("an empty table has no min or max; ifAny(...) gives an Optional");
      }
      return best;
    }
  }
}
