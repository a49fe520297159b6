package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.operator.Columns;
import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.CodeMemo;
import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.sort.KeyTable;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.WholeNumbers;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Counts different values. They go through the shuffle, so a group may have more than fit in
 * memory.
 */
public final class DistinctCount extends Aggregator {
  private static final long serialVersionUID = 1;

  private final UserFunction value;

  private DistinctCount(UserFunction value) {
    this.value = value;
  }

  /** Throws the user's mistake if the values cannot be keys. */
  public static Aggregator of(UserFunction value) {
    value.result().checked(value.site(), "the values");
    return new DistinctCount(value);
  }

  @Override
  RowType result() {
    return RowType.of(Long.class);
  }

  @Override
  States open(RowType rows, Scope scope) {
    return new Different(scope);
  }

  private final class Different implements States, Scope.Receiver {
    private final Function<Object, Object> code = value.as();
    private final Codec<Object> codec = value.result().keyCodec();
    private final Scope scope;
    private final Scope.Channel channel;
    private final Count.Counts counts;
    private final ByteSink bytes;
    private final KeyTable.Batch entries = new KeyTable.Batch(RowBatch.MAX_ROWS);
    private final int[] groupOfEntry = new int[RowBatch.MAX_ROWS];

    /** Where each entry has its value. */
    private final int[] offsets = new int[RowBatch.MAX_ROWS];

    /** Each value behind the number of its group. */
    private final KeyTable sent = new KeyTable();

    /** For each code of the values' dictionary a bit for each of the first groups that has it. */
    private final CodeMemo groupsOfCode = new CodeMemo();

    private ByteBuffer last;

    Different(Scope scope) {
      this.scope = scope;
      counts = new Count.Counts(scope.cells());
      bytes = scope.newSink();
      channel = scope.channel(true);
      channel.deliverTo(this);
    }

    @Override
    public void add(int group, Object row) {
      Object own = value.nonNull(code.apply(row));
      if (!(own instanceof Optional<?> optional && optional.isEmpty())) {
        entries.clear();
        enter(0, group, own);
        sendNew(1);
      }
    }

    @Override
    public boolean takesColumns(Predicate<UserFunction> isColumn) {
      return isColumn.test(value);
    }

    @Override
    public void addAll(int[] groups, Columns batch) {
      ColumnValues values = batch.of(value);
      boolean optional = value.result().isOptional();
      long[] seen = groupsOfCode.of(values);
      entries.clear();
      int count = 0;
      for (int i = 0; i < batch.count(); i++) {
        int row = batch.rows()[i];
        if (seen != null && groups[row] < Long.SIZE) {
          long bit = 1L << groups[row];
          if ((seen[values.code(row)] & bit) != 0) {
            continue;
          }
          seen[values.code(row)] |= bit;
        }
        if (values.isPresent(row)) {
          enter(count++, groups[row], optional ? values.component(row) : values.present(row));
        }
      }
      sendNew(count);
    }

    private void enter(int index, int group, Object own) {
      ByteSink out = entries.bytes();
      int before = out.length();
      WholeNumbers.write(group, out);
      groupOfEntry[index] = group;
      offsets[index] = out.length() - before;
      codec.write(own, out);
      bytes.clear();
      bytes.reserve(
          out.length() - before - offsets[index] + 1); // fails for a value that is too long
      entries.endKey();
    }

    private void sendNew(int count) {
      long before = sent.bytes();
      sent.prefetch(entries);
      for (int i = 0; i < count; i++) {
        int known = sent.size();
        if (sent.number(entries, i) == known) {
          bytes.clear();
          entries.write(i, offsets[i], bytes);
          channel.send(groupOfEntry[i], bytes);
        }
      }
      scope.charge(sent.bytes() - before);
    }

    /** Only a reduce task has counted anything, and only one that gets blocks writes states. */
    @Override
    public void write(int group, Layout layout, ByteSink out) {
      if (layout == Layout.COMPACT) {
        counts.write(group, layout, out);
      }
    }

    @Override
    public void merge(int group, Layout layout, ByteSource in) {
      if (layout == Layout.COMPACT) {
        counts.merge(group, layout, in);
      }
    }

    @Override
    public void receive(ByteSource in) {
      int length = in.remaining();
      ByteBuffer next = ByteBuffer.wrap(in.array(), in.advance(length), length);
      if (!next.equals(last)) {
        receiveDifferent(0);
      }
      last = next;
    }

    @Override
    public void receiveDifferent(int group) {
      counts.add(group, null);
    }

    @Override
    public Object result(int group) {
      return counts.of(group);
    }

    @Override
    public void clear() {
      sent.clear();
      groupsOfCode.clear();
      last = null;
    }
  }
}
