package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** Counts different values. The shuffle sorts them, so a group may have more than fit in memory. */
public final class DistinctCount extends Aggregator {
  private static final long serialVersionUID = 1;

  /** Of a set, and of each of its entries beside the value's bytes. */
  private static final int ENTRY_BYTES = 128;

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
  Supplier<Accumulator> open(RowType rows, Scope scope) {
    Shared shared =
        new Shared(value, value.result().keyCodec(), scope.newSink(), scope.channel(true), scope);
    return () -> {
      Values values = new Values(shared);
      shared.channel.deliverTo(values);
      scope.charge(ENTRY_BYTES);
      return values;
    };
  }

  private record Shared(
      UserFunction value,
      Codec<Object> codec,
      ByteSink bytes,
      Scope.Channel channel,
      Scope scope) {}

  private static final class Values implements Accumulator {
    private final Shared shared;
    private final Set<ByteBuffer> sent = new HashSet<>();
    private ByteBuffer last;
    private long count;

    Values(Shared shared) {
      this.shared = shared;
    }

    @Override
    public void add(Object row) {
      Function<Object, Object> code = shared.value.as();
      Object own = shared.value.nonNull(code.apply(row));
      if (own instanceof Optional<?> optional && optional.isEmpty()) {
        return;
      }
      shared.bytes.clear();
      shared.codec.write(own, shared.bytes);
      if (sent.add(ByteBuffer.wrap(shared.bytes.toBytes()))) {
        shared.scope.charge((long) ENTRY_BYTES + shared.bytes.length());
        shared.channel.send(shared.bytes);
      }
    }

    @Override
    public void write(ByteSink out) {}

    @Override
    public void merge(ByteSource in) {}

    @Override
    public void receive(ByteSource in) {
      int length = in.remaining();
      ByteBuffer next = ByteBuffer.wrap(in.array(), in.advance(length), length);
      count += next.equals(last) ? 0 : 1;
      last = next;
    }

    @Override
    public Object result() {
      return count;
    }
  }
}
