package dev.troupe.mapreduce.pipeline.operator;

import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.batch.ColumnValues;
import dev.troupe.mapreduce.task.batch.RowBatch;
import dev.troupe.mapreduce.task.input.InputParameters;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.BytesCodec;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps the first rows of each group, as bytes. They form a skew heap with the last one on top
 * (Sleator and Tarjan, 1986), which needs no array of its own. Of equal rows the earlier one stays.
 */
final class FirstRows extends GroupTable {
  // The numbers of a node. No node is at 0.
  private static final int LEFT = 0;
  private static final int RIGHT = 1;
  private static final int START = 2;
  private static final int ORDER_END = 3;
  private static final int END = 4;
  private static final int ARRIVAL = 5;
  private static final int NODE = 6;

  private final long limit;
  private final Pairs out;
  private final BiConsumer<Object, ByteSink> orderOf;
  private final SortKey sortKey;
  private final List<BiConsumer<Object, ByteSink>> orderOfValues;
  private final Codec<Object> codec;
  private final List<Codec<Object>> parts;
  private final int[] groupOfRow = new int[RowBatch.MAX_ROWS];
  private final ByteSink order;
  private final ByteSink value;
  private final ByteSink wholeKey;
  private final int longOrder;
  private final ByteSource source = new ByteSource();

  /** Null unless there is one group, with an order. */
  private final Cutoff cutoff;

  /** For each group its top node, and its number of rows. */
  private int[] groups = new int[2];

  private int[] nodes = new int[2 * NODE];
  private int nodesEnd = NODE;

  /** Each row behind its order. */
  private byte[] bytes = new byte[1];

  private int bytesEnd;
  private int arrivals;
  private int[] inOrder = {};

  FirstRows(OrderedRows shuffle, Pairs out, Task task) {
    super(shuffle.key(), task);
    this.out = out;
    limit = shuffle.limit();
    sortKey = shuffle.order();
    cutoff =
        shuffle.isTopOfAll() && !sortKey.parts().isEmpty()
            ? new Cutoff(sortKey.parts().get(0).descending())
            : null;
    orderOf = sortKey.writer();
    orderOfValues = sortKey.valueWriters();
    codec = shuffle.rows().codec();
    parts = codec.components();
    order = task.newSink();
    value = task.newSink();
    wholeKey = task.newSink();
    longOrder = InputParameters.maxRecord(task.parameters()) / 2 - 2;
  }

  @Override
  protected void begin(int group) {
    if (2 * group == groups.length) {
      groups = Arrays.copyOf(groups, 2 * (group + group / 2 + 1));
    }
    groups[2 * group] = 0;
    groups[2 * group + 1] = 0;
    charge(2L * Integer.BYTES);
  }

  @Override
  protected void add(Object row) {
    int group = groupOf(row);
    order.clear();
    orderOf.accept(row, order);
    if (isAmongFirst(group, order.array(), 0, order.length())) {
      value.clear();
      codec.write(row, value);
      keep(group);
    }
  }

  @Override
  protected boolean takesColumns(Predicate<UserFunction> isColumn) {
    return hasKeyInColumns(isColumn)
        && !parts.isEmpty()
        && sortKey.parts().stream().allMatch(part -> isColumn.test(part.value()));
  }

  @Override
  protected void addAll(Columns batch) {
    groupsOf(batch, groupOfRow);
    ColumnValues[] sortedBy =
        sortKey.parts().stream().map(part -> batch.of(part.value())).toArray(ColumnValues[]::new);
    int count =
        cutoff == null ? batch.count() : cutoff.retain(sortedBy[0], batch.rows(), batch.count());
    for (int i = 0; i < count; i++) {
      int row = batch.rows()[i];
      if (isAmongFirst(groupOfRow[row], sortedBy, row)) {
        value.clear();
        batch.write(row, parts, value);
        keep(groupOfRow[row]);
      }
    }
  }

  /** Writes the row's order, but no further than it takes to see that the row is too late. */
  private boolean isAmongFirst(int group, ColumnValues[] sortedBy, int row) {
    order.clear();
    for (int part = 0; part < sortedBy.length; part++) {
      orderOfValues.get(part).accept(sortedBy[part].component(row), order);
      if (!isAmongFirst(group, order.array(), 0, order.length())) {
        if (part == 0 && cutoff != null && isBehindLast(group)) {
          cutoff.learn(sortedBy[0], row);
        }
        return false;
      }
    }
    return sortedBy.length > 0 || groups[2 * group + 1] < limit;
  }

  /** Whether the order's first part is a later one than that of the group's last row. */
  private boolean isBehindLast(int group) {
    int start = nodes[groups[2 * group] + START];
    int end = Math.min(start + order.length(), nodes[groups[2 * group] + ORDER_END]);
    return Arrays.compareUnsigned(order.array(), 0, order.length(), bytes, start, end) > 0;
  }

  private void keep(int group) {
    checkLength(keyOf(group));
    insert(group, order.array(), 0, order.length(), value.array(), 0, value.length());
  }

  @Override
  protected long touch(int group) {
    return bytes[Math.min(nodes[groups[2 * group] + START], bytes.length - 1)];
  }

  /** A key that the shuffle could not carry by itself fails with its row. */
  private void checkLength(ByteSink key) {
    if (key.length() + order.length() > longOrder) {
      wholeKey.clear();
      BytesCodec.escape(key.array(), key.length(), wholeKey);
      BytesCodec.escape(order.array(), order.length(), wholeKey);
    }
  }

  @Override
  protected void merge(ByteSource key, ByteSource place, ByteSource row) {
    int group = groupOf(key.array(), key.advance(0), key.remaining());
    int from = place.advance(0);
    if (isAmongFirst(group, place.array(), from, place.remaining())) {
      insert(
          group,
          place.array(),
          from,
          place.remaining(),
          row.array(),
          row.advance(0),
          row.remaining());
    }
  }

  private boolean isAmongFirst(int group, byte[] place, int from, int length) {
    if (groups[2 * group + 1] < limit) {
      return true;
    }
    int last = groups[2 * group];
    return Arrays.compareUnsigned(
            place, from, from + length, bytes, nodes[last + START], nodes[last + ORDER_END])
        < 0;
  }

  private void insert(
      int group, byte[] place, int from, int length, byte[] row, int rowFrom, int rowLength) {
    int node = groups[2 * group + 1] < limit ? newNode(group) : takeLast(group);
    int size = Math.addExact(length, rowLength);
    if (size > nodes[node + END] - nodes[node + START]) {
      nodes[node + START] = allocate(size);
    }
    int start = nodes[node + START];
    System.arraycopy(place, from, bytes, start, length);
    System.arraycopy(row, rowFrom, bytes, start + length, rowLength);
    nodes[node + LEFT] = 0;
    nodes[node + RIGHT] = 0;
    nodes[node + ORDER_END] = start + length;
    nodes[node + END] = start + size;
    nodes[node + ARRIVAL] = arrivals++;
    charge(1); // so the table is drained before that number overflows
    groups[2 * group] = meld(groups[2 * group], node);
  }

  private int newNode(int group) {
    if (nodesEnd == nodes.length) {
      nodes = Arrays.copyOf(nodes, nodesEnd + NODE * (nodesEnd / NODE / 2));
    }
    int node = nodesEnd;
    nodesEnd += NODE;
    nodes[node + START] = 0;
    nodes[node + END] = 0;
    groups[2 * group + 1]++;
    charge((long) NODE * Integer.BYTES);
    return node;
  }

  private int allocate(int size) {
    int start = bytesEnd;
    bytesEnd = Math.addExact(start, size);
    if (bytesEnd > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(bytesEnd, bytes.length + bytes.length / 2));
    }
    charge(size);
    return start;
  }

  private int takeLast(int group) {
    int last = groups[2 * group];
    groups[2 * group] = meld(nodes[last + LEFT], nodes[last + RIGHT]);
    return last;
  }

  private int meld(int one, int other) {
    if (one == 0 || other == 0) {
      return one | other;
    }
    int top = isLater(one, other) ? one : other;
    int rest = one ^ other ^ top;
    int at = top;
    while (rest != 0) {
      int right = nodes[at + RIGHT];
      int later = right != 0 && isLater(right, rest) ? right : rest;
      nodes[at + RIGHT] = nodes[at + LEFT];
      nodes[at + LEFT] = later;
      rest ^= right ^ later;
      at = later;
    }
    return top;
  }

  private boolean isLater(int one, int other) {
    int sign =
        Arrays.compareUnsigned(
            bytes,
            nodes[one + START],
            nodes[one + ORDER_END],
            bytes,
            nodes[other + START],
            nodes[other + ORDER_END]);
    return sign != 0 ? sign > 0 : nodes[one + ARRIVAL] > nodes[other + ARRIVAL];
  }

  /** Moves the group's nodes to {@link #inOrder}, and returns their number. */
  private int takeAll(int group) {
    int count = groups[2 * group + 1];
    if (count > inOrder.length) {
      inOrder = new int[count];
    }
    for (int i = count - 1; i >= 0; i--) {
      inOrder[i] = takeLast(group);
    }
    return count;
  }

  @Override
  protected void write(int group, ByteSink key) {
    int count = takeAll(group);
    for (int i = 0; i < count; i++) {
      int node = inOrder[i];
      order.clear();
      order.put(bytes, nodes[node + START], nodes[node + ORDER_END] - nodes[node + START]);
      value.clear();
      value.put(bytes, nodes[node + ORDER_END], nodes[node + END] - nodes[node + ORDER_END]);
      out.add(key, order, value);
    }
  }

  @Override
  protected void pass(int group, ByteSink key, Consumer<Object> next) {
    int count = takeAll(group);
    for (int i = 0; i < count; i++) {
      int node = inOrder[i];
      source.set(bytes, nodes[node + ORDER_END], nodes[node + END] - nodes[node + ORDER_END]);
      next.accept(codec.read(source));
    }
  }

  @Override
  protected void reset() {
    nodesEnd = NODE;
    bytesEnd = 0;
    arrivals = 0;
  }
}
