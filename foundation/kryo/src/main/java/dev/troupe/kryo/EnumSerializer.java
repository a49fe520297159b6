package dev.troupe.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;

/** An enum: one more than its ordinal, or 0 for null. */
final class EnumSerializer<T> extends Serializer<T> {

  private final Class<T> type;
  private final T[] constants;
  private final Layout layout; // null for Troupe's own

  EnumSerializer(Class<T> type, Layout layout) {
    super(true);
    this.type = type;
    this.layout = layout;
    this.constants = type.getEnumConstants();
  }

  @Override
  public void write(Kryo kryo, Output output, T value) {
    if (layout != null) {
      ((TableKryo) kryo).onWriting(layout);
    }
    output.writeVarInt(value == null ? 0 : ((Enum<?>) value).ordinal() + 1, true);
  }

  @Override
  public T read(Kryo kryo, Input input, Class<? extends T> declared) {
    int ordinal = input.readVarInt(true) - 1;
    if (ordinal == -1) {
      return null;
    }
    int[] places = layout == null ? null : ((TableKryo) kryo).places.get(type);
    if (places != null && ordinal >= 0) {
      if (ordinal >= places.length || places[ordinal] == Layout.UNKNOWN) {
        throw new KryoFormatException(
            "%s lacks the constant %s of the version that has written it"
                .formatted(type.getName(), ordinal));
      }
      return constants[places[ordinal]];
    }
    if (ordinal < 0 || ordinal >= constants.length) {
      throw new KryoFormatException(
          "%s has no constant %s, only %s: written by a newer version?"
              .formatted(type.getName(), ordinal, constants.length));
    }
    return constants[ordinal];
  }
}
