package dev.troupe.mapreduce.pipeline.aggregate;

import dev.troupe.mapreduce.pipeline.type.RowType;
import dev.troupe.mapreduce.pipeline.type.UserFunction;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import dev.troupe.mapreduce.task.type.MapKeyOrder;
import dev.troupe.mapreduce.task.type.RecordAccess;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** An aggregate of the user's own, in the four functions of Hazelcast Jet's. */
public final class Fold extends Aggregator {
  private static final long serialVersionUID = 1;

  /** Objects take about so many times their bytes. */
  private static final int HEAP_PER_BYTE = 8;

  private final RowType type;
  private final boolean hasCollections;
  private final byte[] empty;
  private final UserFunction accumulate;
  private final UserFunction combine;
  private final UserFunction finish;

  private Fold(
      RowType type,
      byte[] empty,
      UserFunction accumulate,
      UserFunction combine,
      UserFunction finish) {
    this.type = type;
    hasCollections = type.hasCollections();
    this.empty = empty;
    this.accumulate = accumulate;
    this.combine = combine;
    this.finish = finish;
  }

  /** Throws the user's mistake if the state cannot become bytes. */
  public static Aggregator of(
      Object empty, UserFunction accumulate, UserFunction combine, UserFunction finish) {
    RowType type = accumulate.result().checked(accumulate.site(), "the aggregate's state");
    ByteSink bytes = new ByteSink(Integer.MAX_VALUE - 8);
    type.codec().writePart(empty, bytes);
    return new Fold(type, bytes.toBytes(), accumulate, combine, finish);
  }

  @Override
  RowType result() {
    return finish.result();
  }

  @Override
  void check(RowType rows) {
    if (type.rounds()) {
      rows.checked(accumulate.site(), "the rows");
    }
  }

  @Override
  boolean needsValuesInOrder() {
    return type.rounds();
  }

  @Override
  States open(RowType rows, Scope scope) {
    return new Accumulators(scope, accumulators(rows, scope));
  }

  private Supplier<Accumulator> accumulators(RowType rows, Scope scope) {
    Codec<Object> states = type.codec();
    ByteSink bytes = scope.newSink();
    if (!type.rounds()) {
      return () -> new Combined(states, bytes, scope);
    }
    Codec<Object> codec = rows.codec();
    Scope.Channel channel = scope.channel(false);
    return () -> {
      Accumulator state = new InInputOrder(states, codec, bytes, channel);
      channel.deliverTo(state);
      scope.charge((long) HEAP_PER_BYTE * empty.length);
      return state;
    };
  }

  private Object read(Codec<Object> states, ByteSource in) {
    Object state = states.readPart(in);
    return hasCollections ? modifiable(state) : state;
  }

  /** A codec's lists and maps cannot be changed, but the user's functions may add to a state. */
  private static Object modifiable(Object value) {
    if (value instanceof List<?> list) {
      return new ArrayList<>(list.stream().map(Fold::modifiable).toList());
    } else if (value instanceof Map<?, ?> map) {
      Map<Object, Object> copy =
          new TreeMap<>(
              map instanceof SortedMap<?, ?> sorted && sorted.comparator() == null
                  ? null
                  : MapKeyOrder.INSTANCE);
      map.forEach((key, own) -> copy.put(key, modifiable(own)));
      return copy;
    } else if (value instanceof Optional<?> optional) {
      return optional.map(Fold::modifiable);
    } else if (value instanceof Record) {
      RecordAccess access = RecordAccess.of(value.getClass());
      Object[] components = new Object[access.size()];
      Arrays.setAll(components, i -> modifiable(access.get(value, i)));
      return access.make(components);
    }
    return value;
  }

  private abstract class State implements Accumulator {
    Object state;

    State(Codec<Object> states) {
      state = read(states, new ByteSource(empty));
    }

    void take(UserFunction function, Object argument) {
      BiFunction<Object, Object, Object> code = function.as();
      state = function.nonNull(code.apply(state, argument));
    }

    @Override
    public Object result() {
      Function<Object, Object> code = finish.as();
      return finish.nonNull(code.apply(state));
    }

    /** The user's function gets a copy, since it may change a state's lists and maps. */
    @Override
    public Object resultSoFar() {
      Function<Object, Object> code = finish.as();
      return finish.nonNull(code.apply(hasCollections ? modifiable(state) : state));
    }
  }

  /** Accumulates on the map side, and combines on the reduce side. */
  private final class Combined extends State {
    private final Codec<Object> states;
    private final ByteSink bytes;
    private final Scope scope;
    private long rows;
    private long nextMeasured;
    private int size;

    /** The bytes of the states that were merged since it was measured. */
    private long unmeasured;

    Combined(Codec<Object> states, ByteSink bytes, Scope scope) {
      super(states);
      this.states = states;
      this.bytes = bytes;
      this.scope = scope;
    }

    @Override
    public void add(Object row) {
      take(accumulate, row);
      // A state may grow with its rows. Measuring it ever more rarely costs little in all.
      if (++rows > nextMeasured) {
        nextMeasured = rows + rows / 2;
        measure();
      }
    }

    private void measure() {
      bytes.clear();
      write(bytes);
      scope.charge((long) HEAP_PER_BYTE * (bytes.length() - size));
      size = bytes.length();
    }

    @Override
    public void write(ByteSink out) {
      states.writePart(state, out);
    }

    @Override
    public void merge(ByteSource in) {
      unmeasured += in.remaining();
      take(combine, read(states, in));
      unmeasured -= in.remaining();
      if (unmeasured > size / 2) {
        unmeasured = 0;
        measure();
      }
    }
  }

  /** Sends each row, so that the rounding of its state does not depend on the splits. */
  private final class InInputOrder extends State {
    private final Codec<Object> rows;
    private final ByteSink bytes;
    private final Scope.Channel channel;

    InInputOrder(Codec<Object> states, Codec<Object> rows, ByteSink bytes, Scope.Channel channel) {
      super(states);
      this.rows = rows;
      this.bytes = bytes;
      this.channel = channel;
    }

    @Override
    public void add(Object row) {
      bytes.clear();
      rows.write(row, bytes);
      channel.send(bytes);
    }

    @Override
    public void write(ByteSink out) {}

    @Override
    public void merge(ByteSource in) {}

    @Override
    public void receive(ByteSource value) {
      take(accumulate, rows.read(value));
    }
  }
}
