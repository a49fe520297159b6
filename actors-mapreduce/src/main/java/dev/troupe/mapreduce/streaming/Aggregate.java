package dev.troupe.mapreduce.streaming;

import dev.troupe.mapreduce.api.Context;
import dev.troupe.mapreduce.api.Nothing;
import dev.troupe.mapreduce.api.Reducer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Hadoop's reducer {@code aggregate}: a key {@code FUNCTION:NAME} says what becomes of its values.
 * The strings here have one character for each byte, so any bytes pass unchanged.
 */
final class Aggregate {
  private static final String DOUBLE_SUM = "DoubleValueSum";
  private static final String UNIQUE = "UniqValueCount";

  private Aggregate() {}

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static byte[] bytes(Object text) {
    return text.toString().getBytes(StandardCharsets.ISO_8859_1);
  }

  private static Stream<String> texts(Iterable<byte[]> values) {
    return StreamSupport.stream(values.spliterator(), false).map(Aggregate::text);
  }

  private static String function(String key) {
    return key.substring(0, Math.max(0, key.indexOf(':')));
  }

  private static Object total(String key, Stream<String> values) {
    return switch (function(key)) {
      case "LongValueSum" -> longs(values).reduce(0, Math::addExact);
      case "LongValueMax" -> longs(values).max().orElseThrow();
      case "LongValueMin" -> longs(values).min().orElseThrow();
      case "StringValueMax" -> values.max(Comparator.naturalOrder()).orElseThrow();
      case "StringValueMin" -> values.min(Comparator.naturalOrder()).orElseThrow();
      case DOUBLE_SUM -> values.mapToDouble(Double::parseDouble).reduce(0, Double::sum);
      case UNIQUE -> values.distinct().count();
      default ->
          throw new IllegalArgumentException(
              "a key for aggregate begins with LongValueSum, LongValueMax, LongValueMin,"
                  + " StringValueMax, StringValueMin, DoubleValueSum or UniqValueCount and a"
                  + " colon, but the mapper has printed "
                  + key);
    };
  }

  private static LongStream longs(Stream<String> values) {
    return values.mapToLong(Long::parseLong);
  }

  /** The combiner. It leaves doubles alone, whose sum depends on the order of additions. */
  static final class Partial implements Reducer<byte[], byte[], byte[], byte[]> {
    private KeyOrder order;

    @Override
    public void begin(Context<byte[], byte[]> context) {
      order = new KeyOrder(new StreamSettings(context.parameters()));
    }

    @Override
    public void reduce(byte[] encoded, Iterable<byte[]> values, Context<byte[], byte[]> context) {
      String key = text(order.decode(encoded));
      Stream<?> left =
          switch (function(key)) {
            case DOUBLE_SUM -> texts(values);
            case UNIQUE -> texts(values).distinct();
            default -> Stream.of(total(key, texts(values)));
          };
      left.forEachOrdered(value -> context.emit(encoded, bytes(value)));
    }
  }

  /** The reducer. */
  static final class Total implements Reducer<byte[], byte[], byte[], Nothing> {
    private KeyOrder order;
    private OutputLines output;

    @Override
    public void begin(Context<byte[], Nothing> context) {
      StreamSettings settings = new StreamSettings(context.parameters());
      order = new KeyOrder(settings);
      output = new OutputLines(settings, context);
    }

    @Override
    public void reduce(byte[] encoded, Iterable<byte[]> values, Context<byte[], Nothing> context) {
      String key = text(order.decode(encoded));
      output.write(bytes(key.substring(key.indexOf(':') + 1)), bytes(total(key, texts(values))));
    }
  }
}
