package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.composed.Functions;
import dev.troupe.mapreduce.pipeline.operator.SortKey;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A channel on which a group's values arrive sorted: by an order of their rows, and then by
 * themselves. So the shuffle sorts them on the disk, and the input's order plays no part.
 *
 * <p>An entry has the bytes to sort by, the value as it was (1.50 sorts as 1.5), and the length of
 * the first part.
 */
final class SortedValues {
  private final UserFunction value;
  private final BiConsumer<Object, ByteSink> orderOfRow;
  private final BiConsumer<Object, ByteSink> orderOfValue;
  private final Codec<Object> codec;
  private final ByteSink entry;
  private final Scope.Channel channel;

  SortedValues(UserFunction value, SortKey order, Scope scope) {
    this.value = value;
    orderOfRow = order.writer();
    orderOfValue = SortKey.NONE.then(Functions.same(value.result(), value.site()), false).writer();
    codec = value.result().codec();
    entry = scope.newSink();
    channel = scope.channel(true);
  }

  /** The row's entry, until the next call. */
  ByteSink entryOf(Object row) {
    Function<Object, Object> code = value.as();
    Object own = value.nonNull(code.apply(row));
    entry.clear();
    orderOfRow.accept(row, entry);
    orderOfValue.accept(own, entry);
    int orderLength = entry.length();
    codec.writePart(own, entry);
    int end = entry.reserve(Integer.BYTES);
    ByteBuffer.wrap(entry.array()).putInt(end, orderLength);
    return entry;
  }

  Scope.Channel channel() {
    return channel;
  }

  /** Takes the bytes that an entry was sorted by; its value comes next. */
  static ByteBuffer readOrder(ByteSource entry) {
    int length = ByteBuffer.wrap(entry.array()).getInt(entry.array().length - Integer.BYTES);
    return ByteBuffer.wrap(entry.array(), entry.advance(length), length);
  }

  Object readValue(ByteSource entry) {
    return codec.readPart(entry);
  }
}
