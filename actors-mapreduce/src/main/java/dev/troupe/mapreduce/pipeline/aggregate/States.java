package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.Columns;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.util.function.Predicate;

/** The states of one aggregate for all groups, which lie in their scope's {@link Cells}. */
interface States {

  /** Takes a row, on the map side. */
  void add(int group, Object row);

  /** Whether it can do without records, if these functions are columns. */
  default boolean takesColumns(Predicate<UserFunction> isColumn) {
    return false;
  }

  /** Takes rows, if it {@link #takesColumns}. Each has its group at its number. */
  default void addAll(int[] groups, Columns batch) {
    throw new IllegalStateException(getClass().getName() + " needs records");
  }

  /** Writes a state, so that its end is seen from its bytes. */
  void write(int group, Layout layout, ByteSink out);

  /** Takes the state of later rows, on the reduce side. */
  void merge(int group, Layout layout, ByteSource in);

  Object result(int group);

  /** The result of the rows so far, after which more may come. */
  default Object resultSoFar(int group) {
    return result(group);
  }

  /** Comes when the cells are cleared. */
  default void clear() {}

  /** How the numbers of a state are written. */
  enum Layout {
    /** In single pairs, which tasks of all releases read. */
    FIXED,
    COMPACT;

    void put(long number, ByteSink out) {
      if (this == FIXED) {
        out.putLong(number);
      } else {
        WholeNumbers.write(number, out);
      }
    }

    long next(ByteSource in) {
      return this == FIXED ? in.nextLong() : WholeNumbers.read(in);
    }
  }
}
