package dev.troupe.mapreduce.task.type;

import dev.troupe.mapreduce.api.Nothing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Values that are one number. */
final class ScalarCodecs {

  private ScalarCodecs() {}

  /** {@code Long}. */
  static final class OfLong implements Codec<Long> {
    @Override
    public void write(Long value, ByteSink out) {
      WholeNumbers.write(value, out);
    }

    @Override
    public Long read(ByteSource in) {
      return WholeNumbers.read(in);
    }

    @Override
    public void writeText(Long value, ByteSink out) {
      WholeNumbers.writeText(value, out);
    }

    @Override
    public String name() {
      return "Long";
    }
  }

  /** {@code Integer}. */
  static final class OfInteger implements Codec<Integer> {
    @Override
    public void write(Integer value, ByteSink out) {
      WholeNumbers.write(value, out);
    }

    @Override
    public Integer read(ByteSource in) {
      return Math.toIntExact(WholeNumbers.read(in));
    }

    @Override
    public String name() {
      return "Integer";
    }
  }

  /** {@code Double}, ordered as {@link Double#compareTo} has it. */
  static final class OfDouble implements Codec<Double> {
    private final boolean oneZero;

    OfDouble(boolean oneZero) {
      this.oneZero = oneZero;
    }

    @Override
    public void write(Double value, ByteSink out) {
      long bits = Double.doubleToLongBits(oneZero && value == 0 ? 0.0 : value);
      // Negative ones are turned round, as their bits grow where they get smaller.
      out.putLong(bits < 0 ? ~bits : bits ^ Long.MIN_VALUE);
    }

    @Override
    public Double read(ByteSource in) {
      long bits = in.nextLong();
      return Double.longBitsToDouble(bits < 0 ? bits ^ Long.MIN_VALUE : ~bits);
    }

    @Override
    public String name() {
      return "Double";
    }
  }

  /** {@code Float}, as the double of the same value. */
  static final class OfFloat implements Codec<Float> {
    private final OfDouble wide;

    OfFloat(boolean oneZero) {
      wide = new OfDouble(oneZero);
    }

    @Override
    public void write(Float value, ByteSink out) {
      wide.write(value.doubleValue(), out);
    }

    @Override
    public Float read(ByteSource in) {
      return wide.read(in).floatValue();
    }

    @Override
    public String name() {
      return "Float";
    }
  }

  /** {@code Boolean}: false before true. */
  static final class OfBoolean implements Codec<Boolean> {
    @Override
    public void write(Boolean value, ByteSink out) {
      out.put(value ? 1 : 0);
    }

    @Override
    public Boolean read(ByteSource in) {
      return in.next() != 0;
    }

    @Override
    public String name() {
      return "Boolean";
    }
  }

  /** {@code Duration}, to the nanosecond. */
  static final class OfDuration implements Codec<Duration> {
    @Override
    public void write(Duration value, ByteSink out) {
      WholeNumbers.write(value.getSeconds(), out);
      WholeNumbers.write(value.getNano(), out);
    }

    @Override
    public Duration read(ByteSource in) {
      return Duration.ofSeconds(WholeNumbers.read(in), WholeNumbers.read(in));
    }

    @Override
    public String name() {
      return "Duration";
    }
  }

  /** {@code Path}: its text from the root on, as whoever reads it may work in another folder. */
  static final class OfPath implements Codec<Path> {
    private final Codec<String> text = new TextCodec();

    @Override
    public void write(Path value, ByteSink out) {
      text.write(value.toAbsolutePath().toString(), out);
    }

    @Override
    public Path read(ByteSource in) {
      return Path.of(text.read(in));
    }

    @Override
    public void writePart(Path value, ByteSink out) {
      text.writePart(value.toAbsolutePath().toString(), out);
    }

    @Override
    public Path readPart(ByteSource in) {
      return Path.of(text.readPart(in));
    }

    @Override
    public String name() {
      return "Path";
    }
  }

  /** {@link Nothing}: no bytes. */
  static final class OfNothing implements Codec<Nothing> {
    @Override
    public void write(Nothing value, ByteSink out) {
      // There is nothing to write.
    }

    @Override
    public Nothing read(ByteSource in) {
      return Nothing.NOTHING;
    }

    @Override
    public void writeText(Nothing value, ByteSink out) {
      // Likewise.
    }

    @Override
    public boolean hasText() {
      return false;
    }

    @Override
    public String name() {
      return "Nothing";
    }
  }

  /** Constants of an enum, in their order. */
  static final class OfEnum implements Codec<Object> {
    private final Class<?> type;
    private final List<Object> constants;

    OfEnum(Class<?> type) {
      this.type = type;
      this.constants = List.of(type.getEnumConstants());
    }

    @Override
    public void write(Object value, ByteSink out) {
      WholeNumbers.write(constants.indexOf(value), out);
    }

    @Override
    public Object read(ByteSource in) {
      return constants.get(Math.toIntExact(WholeNumbers.read(in)));
    }

    @Override
    public String name() {
      return type.getSimpleName();
    }
  }
}
