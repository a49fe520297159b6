package dev.troupe.mapreduce.pipeline.type;

import dev.troupe.mapreduce.api.InvalidJobException;
import dev.troupe.mapreduce.task.type.ByteSink;
import dev.troupe.mapreduce.task.type.ByteSource;
import dev.troupe.mapreduce.task.type.Codec;
import java.util.Arrays;

/**
 * Guards the codec of records whose own code may change a value. A shuffle makes each record anew
 * from its accessors, so a constructor that divides by 100 would do that once more in each stage.
 */
final class RoundTrip implements Codec<Object> {
  private final Codec<Object> codec;
  private final ByteSource written = new ByteSource();
  private final ByteSink again = new ByteSink(Integer.MAX_VALUE - 8);

  RoundTrip(Codec<Object> codec) {
    this.codec = codec;
  }

  @Override
  public void write(Object value, ByteSink out) {
    codec.write(value, out);
    check(value);
  }

  @Override
  public void writePart(Object value, ByteSink out) {
    codec.writePart(value, out);
    check(value);
  }

  private void check(Object value) {
    again.clear();
    codec.writePart(value, again);
    int length = again.length();
    written.set(again.array(), 0, length);
    Object copy = codec.readPart(written);
    codec.writePart(copy, again);
    if (!Arrays.equals(again.array(), 0, length, again.array(), length, again.length())) {
      throw new InvalidJobException(
          ("a shuffle would change a %s, since its constructor or an accessor changes a value each"
                  + " time that the record is made anew; compute that value in a map() instead")
              .formatted(name()));
    }
  }

  @Override
  public Object read(ByteSource in) {
    return codec.read(in);
  }

  @Override
  public Object readPart(ByteSource in) {
    return codec.readPart(in);
  }

  @Override
  public String name() {
    return codec.name();
  }
}
