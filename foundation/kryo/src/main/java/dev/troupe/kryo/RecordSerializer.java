package dev.troupe.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.invoke.MethodHandle;
import org.apache.pekko.annotation.InternalApi;

/**
 * Writes a record as its components in their order, behind how many there are.
 *
 * <p>The head is one number: 0 for null, otherwise {@code 1 + 2 * components + (1 if a length
 * follows)}. With {@link Growing} the length of the body follows in four bytes. A reader which
 * knows more components uses {@link Defaults} for those that are missing; one which knows fewer
 * skips the rest where there is a length and refuses the bytes where there is none.
 *
 * <p>One instance serves all threads.
 */
@InternalApi
public final class RecordSerializer<T> extends Serializer<T> {

  private static final int LENGTH_BYTES = 4;

  private final Class<T> type;
  private final boolean growing;
  private final int components;
  private final Layout layout; // null for Troupe's own
  private KryoTable table;

  /** Made when it is first needed; by two threads at once, perhaps, which does no harm. */
  private RecordShape shape;

  RecordSerializer(Class<T> type, Layout layout) {
    super(true, true);
    this.layout = layout;
    this.type = type;
    this.growing = type.isAnnotationPresent(Growing.class);
    this.components = type.getRecordComponents().length;
  }

  /** Finds out whether each component can be written, once the table is complete. */
  void link(KryoTable complete) {
    RecordShape.check(type, complete);
    table = complete;
  }

  private RecordShape shape() {
    RecordShape known = shape;
    if (known == null) {
      known = new RecordShape(type, table);
      shape = known;
    }
    return known;
  }

  @Override
  public void write(Kryo kryo, Output output, T value) {
    if (value == null) {
      output.writeVarInt(0, true);
      return;
    }
    boolean withLength = growing;
    if (layout != null) {
      ((TableKryo) kryo).onWriting(layout);
      withLength |= ((TableKryo) kryo).growsAll;
    }
    output.writeVarInt(1 + 2 * components + (withLength ? 1 : 0), true);
    if (!withLength) {
      writeBody(kryo, output, value);
      return;
    }
    int start = output.position();
    output.writeInt(0);
    writeBody(kryo, output, value);
    int end = output.position();
    output.setPosition(start);
    output.writeInt(end - start - LENGTH_BYTES);
    output.setPosition(end);
  }

  @Override
  public T read(Kryo kryo, Input input, Class<? extends T> declared) {
    int head = input.readVarInt(true) - 1;
    if (head == -1) {
      return null;
    }
    int count = head >>> 1;
    if (count > 255) {
      throw new KryoFormatException(type.getName() + " with " + count + " components");
    }
    int[] places = layout == null ? null : ((TableKryo) kryo).places.get(type);
    return (head & 1) == 0
        ? readFixed(kryo, input, count, places)
        : readGrowing(kryo, input, count, places);
  }

  private int known(int[] places) {
    return places == null ? components : places.length;
  }

  private T readFixed(Kryo kryo, Input input, int count, int[] places) {
    if (count > known(places)) {
      throw new KryoFormatException(
          ("%s was written by a newer version with %s components, of which this one knows %s;"
                  + " only a record marked @Growing can be read then")
              .formatted(type.getName(), count, known(places)));
    }
    return readBody(kryo, input, count, places);
  }

  private T readGrowing(Kryo kryo, Input input, int count, int[] places) {
    int length = KryoLengths.check(input, input.readInt(), 1);
    int end = input.position() + length;
    int outerLimit = input.limit();
    input.setLimit(end);
    T value;
    try {
      value = readBody(kryo, input, Math.min(count, known(places)), places);
      if (count <= known(places) && input.position() != end) {
        throw new KryoFormatException(
            "%s leaves %s bytes of its body".formatted(type.getName(), end - input.position()));
      }
    } finally {
      input.setLimit(outerLimit);
    }
    input.setPosition(end);
    return value;
  }

  private void writeBody(Kryo kryo, Output output, T value) {
    try {
      shape().writeAll.invokeExact(kryo, output, (Object) value);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  @SuppressWarnings("unchecked") // the handles were made for this type
  private T readBody(Kryo kryo, Input input, int count, int[] places) {
    try {
      RecordShape shape = shape();
      if (count == components && places == null) {
        return (T) (Object) shape.readAll.invokeExact(kryo, input);
      }
      Object[] values = shape.valuesAfter(places == null ? count : 0);
      for (int i = 0; i < count; i++) {
        int place = places == null ? i : places[i];
        if (place == Layout.UNKNOWN) {
          throw new KryoFormatException(
              "%s lacks the component %s of the version that has written it; add components only at the end, and mark a renamed one with @StoredAs"
                  .formatted(type.getName(), i + 1));
        }
        MethodHandle one = shape.readOne[place];
        values[place] = (Object) one.invokeExact(kryo, input);
      }
      return (T) (Object) shape.construct.invokeExact(values);
    } catch (Throwable e) {
      throw unchecked(e);
    }
  }

  private RuntimeException unchecked(Throwable e) {
    if (e instanceof RuntimeException runtime) {
      return runtime;
    } else if (e instanceof Error error) {
      throw error;
    }
    return new KryoFormatException(type.getName() + " failed: " + e, e);
  }
}
