package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.Columns;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.filter.RowFilter;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.math.BigDecimal;
import java.util.function.Function;
import java.util.function.Predicate;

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
  States open(RowType rows, Scope scope) {
    Class<?> type = value.result().raw();
    if (type == BigDecimal.class) {
      return new OfDecimals(scope);
    }
    return type == Long.class || type == Integer.class || type == Double.class
        ? new OfNumbers(scope.cells())
        : new OfObjects(scope);
  }

  private boolean isBetter(int signOfComparison) {
    return greatest ? signOfComparison > 0 : signOfComparison < 0;
  }

  private abstract class Best implements States {
    private final Function<Object, Object> code = value.as();
    private final Codec<Object> codec = value.result().codec();

    abstract void offer(int group, Object next);

    /** Null without a row. */
    abstract Object best(int group);

    @Override
    public void add(int group, Object row) {
      offer(group, value.nonNull(code.apply(row)));
    }

    @Override
    public boolean takesColumns(Predicate<UserFunction> isColumn) {
      return isColumn.test(value);
    }

    @Override
    public void addAll(int[] groups, Columns batch) {
      ColumnValues values = batch.of(value);
      int[] rows = batch.rows();
      for (int i = 0; i < batch.count(); i++) {
        offer(groups[rows[i]], values.present(rows[i]));
      }
    }

    @Override
    public void write(int group, Layout layout, ByteSink out) {
      Object best = best(group);
      out.put(best == null ? 0 : 1);
      if (best != null) {
        codec.writePart(best, out);
      }
    }

    @Override
    public void merge(int group, Layout layout, ByteSource in) {
      if (in.next() == 1) {
        offer(group, codec.readPart(in));
      }
    }

    @Override
    public Object result(int group) {
      Object best = best(group);
      if (best == null) {
        throw value
            .site()
            .mistake("an empty table has no min or max; ifAny(...) gives an Optional");
      }
      return best;
    }
  }

  /** Has a 1 once there is a row, and then the number, or a double's bits. */
  private final class OfNumbers extends Best {
    private final Class<?> type = value.result().raw();
    private final Cells cells;
    private final int word;

    OfNumbers(Cells cells) {
      this.cells = cells;
      word = cells.addWords(2);
    }

    @Override
    void offer(int group, Object next) {
      offerNumber(
          group,
          next instanceof Double wide
              ? Double.doubleToRawLongBits(wide)
              : ((Number) next).longValue());
    }

    @Override
    public void addAll(int[] groups, Columns batch) {
      ColumnValues values = batch.of(value);
      if (!values.hasNumbers()) {
        super.addAll(groups, batch);
        return;
      }
      int[] rows = batch.rows();
      for (int i = 0; i < batch.count(); i++) {
        offerNumber(groups[rows[i]], values.number(rows[i]));
      }
    }

    private void offerNumber(int group, long next) {
      if (cells.get(group, word) == 0 || isBetter(compare(next, cells.get(group, word + 1)))) {
        cells.set(group, word, 1);
        cells.set(group, word + 1, next);
      }
    }

    /** As {@link RowFilter#compare} does. */
    private int compare(long one, long other) {
      return type == Double.class
          ? Double.compare(Double.longBitsToDouble(one) + 0.0, Double.longBitsToDouble(other) + 0.0)
          : Long.compare(one, other);
    }

    @Override
    Object best(int group) {
      long best = cells.get(group, word + 1);
      if (cells.get(group, word) == 0) {
        return null;
      } else if (type == Double.class) {
        return Double.longBitsToDouble(best);
      }
      return type == Long.class ? (Object) best : (Object) (int) best;
    }
  }

  private class OfObjects extends Best {
    private static final int OBJECT_BYTES = 96;

    private final Scope scope;
    private final int place;

    OfObjects(Scope scope) {
      this.scope = scope;
      place = scope.cells().addObject();
    }

    @Override
    void offer(int group, Object next) {
      Object best = best(group);
      if (best == null || isBetter(RowFilter.compare(next, best))) {
        keep(group, next);
      }
    }

    void keep(int group, Object best) {
      scope.charge(bytesOf(best) - bytesOf(scope.cells().object(group, place)));
      scope.cells().setObject(group, place, best);
    }

    private static long bytesOf(Object kept) {
      return kept == null
          ? 0
          : OBJECT_BYTES + (kept instanceof String text ? 2L * text.length() : 0);
    }

    @Override
    Object best(int group) {
      return scope.cells().object(group, place);
    }
  }

  /** Has the scale and one, and then the digits; or a 0, and an object if there is a row. */
  private final class OfDecimals extends OfObjects {
    private final Cells cells;
    private final int word;

    OfDecimals(Scope scope) {
      super(scope);
      cells = scope.cells();
      word = cells.addWords(2);
    }

    @Override
    public void addAll(int[] groups, Columns batch) {
      ColumnValues values = batch.of(value);
      for (int i = 0; i < batch.count(); i++) {
        int row = batch.rows()[i];
        int group = groups[row];
        if (!values.hasNumbers() || cells.get(group, word) != values.scale() + 1L) {
          offer(group, values.present(row));
        } else if (isBetter(Long.compare(values.number(row), cells.get(group, word + 1)))) {
          cells.set(group, word + 1, values.number(row));
        }
      }
    }

    @Override
    void keep(int group, Object best) {
      BigDecimal number = (BigDecimal) best;
      if (number.scale() >= 0 && number.precision() <= ExactSums.DIGITS_OF_LONG) {
        cells.set(group, word, number.scale() + 1L);
        cells.set(group, word + 1, ExactSums.digitsOf(number));
      } else {
        cells.set(group, word, 0);
        super.keep(group, best);
      }
    }

    @Override
    Object best(int group) {
      return cells.get(group, word) == 0
          ? super.best(group)
          : BigDecimal.valueOf(cells.get(group, word + 1), (int) (cells.get(group, word) - 1));
    }
  }
}
