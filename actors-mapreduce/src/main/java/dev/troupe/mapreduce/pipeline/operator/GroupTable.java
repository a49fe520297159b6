package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.CodeMemo;
import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.sort.KeyTable;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Keeps a partial result for each group, in flat arrays. The map side adds rows to it, and the
 * reduce side the pairs of such tables. Its owner drains it when it is full, so nothing in a result
 * may depend on when that happens.
 */
public abstract class GroupTable {
  /** While there are few groups, a key's object finds its number sooner than its bytes do. */
  private static final int RECENT = 4_096;

  private static final int MAX_RECENT_BYTES = 64;
  private static final int PREFETCHED = 64;

  private final KeyTable keys = new KeyTable();
  private final GroupKey by;
  private final boolean isOptional;
  private final boolean isWhole;
  private final Function<Object, Object> keyOf;
  private final Codec<Object> codec;
  private final List<Codec<Object>> parts;
  private final KeyTable.Batch together = new KeyTable.Batch(RowBatch.MAX_ROWS);
  private final ByteSink key;
  private final ByteSink written = Task.unboundedSink();

  /** Null if equal keys may have different bytes. */
  private final Object[] recentKeys;

  private final int[] recentGroups = new int[RECENT];

  /** Likewise keys that are whole numbers, each before its group and one. */
  private final long[] recentWholes = new long[2 * RECENT];

  /** For each code of the key's dictionary its group and one. */
  private final CodeMemo groupOfCode = new CodeMemo();

  private long charged;

  @SuppressWarnings("UnusedVariable") // Keeps the compiler from dropping the reads of touch.
  private long touched;

  protected GroupTable(GroupKey by, Task task) {
    keyOf = by.code();
    codec = by.type().keyCodec();
    parts = codec.components();
    key = task.newSink();
    this.by = by;
    isOptional = by.type().isOptional();
    isWhole = by.type().raw() == Long.class || by.type().raw() == Integer.class;
    recentKeys = by.type().equalsLikeBytes() ? new Object[RECENT] : null;
  }

  /** Takes a row, on the map side. */
  protected abstract void add(Object row);

  /** See {@link Sink#takesColumns}. */
  protected boolean takesColumns(Predicate<UserFunction> isColumn) {
    return false;
  }

  /** Takes rows, if it {@link #takesColumns}. */
  protected void addAll(Columns batch) {
    throw new IllegalStateException(getClass().getName() + " needs records");
  }

  /** Takes a pair that another table has written, after all pairs of earlier rows. */
  protected abstract void merge(ByteSource group, ByteSource order, ByteSource value);

  /** Comes after the last pair of a hash bucket. */
  protected void endOfBucket() {
    keys.seal();
  }

  /** Writes the group's pairs for the last time. */
  protected abstract void write(int group, ByteSink bytes);

  /** Passes on the group's rows of the result. */
  protected abstract void pass(int group, ByteSink bytes, Consumer<Object> next);

  /** Reads the memory of the group's result, and returns something that depends on it. */
  protected abstract long touch(int group);

  /** Makes space for a new group. */
  protected abstract void begin(int group);

  /** Forgets the results of all groups. */
  protected abstract void reset();

  /** The number of the row's group. */
  protected final int groupOf(Object row) {
    Object value = keyOf.apply(row);
    return isWhole ? groupOfWhole(((Number) value).longValue()) : groupOfKey(value);
  }

  /** Whether {@link #groupsOf} can find the keys, if these functions are columns. */
  protected final boolean hasKeyInColumns(Predicate<UserFunction> isColumn) {
    return by.function() == null ? by.isNone() || !parts.isEmpty() : isColumn.test(by.function());
  }

  /** Finds each row's group, and puts it at the row's number. */
  protected final void groupsOf(Columns batch, int[] groups) {
    long[] known = by.function() == null ? null : groupOfCode.of(batch.of(by.function()));
    if (by.isNone()) {
      Arrays.fill(groups, batch.count() == 0 ? 0 : groupOfKey(Nothing.NOTHING));
    } else if (known != null) {
      byCodes(batch.of(by.function()), known, batch.rows(), batch.count(), groups);
    } else if (by.function() != null && keys.size() <= RECENT / 2) {
      amongFew(batch.of(by.function()), batch.rows(), batch.count(), groups);
    } else {
      amongMany(batch, groups);
    }
  }

  private void byCodes(ColumnValues values, long[] known, int[] rows, int count, int[] groups) {
    for (int i = 0; i < count; i++) {
      int code = values.code(rows[i]);
      if (known[code] == 0) {
        known[code] = encoded(values.component(rows[i])) + 1L;
      }
      groups[rows[i]] = (int) known[code] - 1;
    }
  }

  private void amongFew(ColumnValues values, int[] rows, int count, int[] groups) {
    boolean whole = values.hasWholeNumbers();
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      groups[row] =
          whole && values.isPresent(row)
              ? groupOfWhole(values.number(row))
              : groupOfKey(values.component(row));
    }
  }

  private void amongMany(Columns batch, int[] groups) {
    int[] rows = batch.rows();
    ColumnValues values = by.function() == null ? null : batch.of(by.function());
    touched += values == null ? 0 : values.touch(rows, batch.count());
    together.clear();
    for (int i = 0; i < batch.count(); i++) {
      ByteSink out = together.bytes();
      int before = out.length();
      if (values == null) {
        batch.write(rows[i], parts, out);
      } else if (!values.writeIfWhole(rows[i], out)) {
        codec.write(values.component(rows[i]), out);
      }
      key.clear();
      key.reserve(out.length() - before); // fails for a key that is too long
      together.endKey();
    }
    keys.prefetch(together);
    for (int i = 0; i < batch.count(); i++) {
      groups[rows[i]] = begun(keys.size(), keys.number(together, i));
    }
    long sum = 0;
    for (int i = 0; i < batch.count(); i++) {
      sum += touch(groups[rows[i]]);
    }
    touched += sum;
  }

  private int groupOfWhole(long value) {
    int slot = (int) value & (RECENT - 1);
    if (recentWholes[2 * slot] == value && recentWholes[2 * slot + 1] > 0) {
      return (int) recentWholes[2 * slot + 1] - 1;
    }
    key.clear();
    if (isOptional) {
      key.put(1);
    }
    WholeNumbers.write(value, key);
    int group = groupOf(key.array(), 0, key.length());
    if (group < RECENT) {
      recentWholes[2 * slot] = value;
      recentWholes[2 * slot + 1] = group + 1L;
    }
    return group;
  }

  private int groupOfKey(Object value) {
    if (recentKeys == null || keys.size() > RECENT / 2) {
      return encoded(value);
    }
    int hash = value.hashCode();
    int slot = (hash ^ (hash >>> 12)) & (RECENT - 1);
    if (value.equals(recentKeys[slot])) {
      return recentGroups[slot];
    }
    int group = encoded(value);
    if (key.length() <= MAX_RECENT_BYTES) {
      recentKeys[slot] = value;
      recentGroups[slot] = group;
    }
    return group;
  }

  private int encoded(Object value) {
    key.clear();
    codec.write(value, key);
    return groupOf(key.array(), 0, key.length());
  }

  /** The number of the group whose key has these bytes. */
  protected final int groupOf(byte[] bytes, int from, int length) {
    return begun(keys.size(), keys.number(bytes, from, length));
  }

  private int begun(int known, int group) {
    if (group == known) {
      begin(group);
    }
    return group;
  }

  /** The bytes of the group's key, until the next call. */
  protected final ByteSink keyOf(int group) {
    written.clear();
    keys.write(group, written);
    return written;
  }

  /** Counts memory that the results have taken. */
  public final void charge(long count) {
    charged += count;
  }

  /** The memory that it takes, with the space that its arrays have to spare. */
  protected final long bytes() {
    long used = keys.bytes() + charged;
    return used + used / 4;
  }

  protected final int size() {
    return keys.size();
  }

  /** Writes all groups, and forgets them. */
  protected final void drain() {
    for (int group = 0; group < keys.size(); group++) {
      write(group, keyOf(group));
    }
    reset();
    keys.clear();
    charged = 0;
    groupOfCode.clear();
    Arrays.fill(recentWholes, 0);
    if (recentKeys != null) {
      Arrays.fill(recentKeys, null);
    }
  }

  /** Passes on all groups, in the order of their keys. */
  final void passAll(Consumer<Object> next, Task task) {
    int[] sorted = keys.sorted();
    for (int from = 0; from < sorted.length; from += PREFETCHED) {
      int to = Math.min(sorted.length, from + PREFETCHED);
      for (int i = from; i < to; i++) {
        touched += keys.touch(sorted[i]) + touch(sorted[i]);
      }
      for (int i = from; i < to; i++) {
        pass(sorted[i], keyOf(sorted[i]), next);
        task.alive();
      }
    }
  }
}
