package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.formats.ColumnValues;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.Column;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Arrow's extension types, each of which gives a meaning to a plainer type that stores it. */
final class ArrowExtensions {
  private static final String CLOSED = "closed";

  private ArrowExtensions() {}

  static Meaning of(String name, String metadata) {
    return switch (name) {
      case "arrow.json", "arrow.opaque", "arrow.timestamp_with_offset", "ogc.wkb" ->
          Meaning.AS_STORED;
      case "arrow.uuid" ->
          Meaning.ofScalars(stored -> stored.is(Kind.BYTES) ? StoredType.UUID_TEXT : stored);
      case "arrow.bool8" ->
          Meaning.ofScalars(
              stored ->
                  stored.is(Kind.INT)
                      ? StoredType.fromNumber(Kind.BOOLEAN, number -> number != 0)
                      : stored);
      case "arrow.fixed_shape_tensor", "arrow.variable_shape_tensor" -> tensor(json(metadata));
      case "arrow.parquet.variant", "parquet.variant" -> Meaning.variant();
      case "pandas.period" -> PandasTypes.period(json(metadata).get("freq").asString());
      case "pandas.interval" -> interval(json(metadata).get(CLOSED).asString());
      default ->
          name.startsWith("geoarrow.")
              ? Meaning.AS_STORED
              : Meaning.refused(
                  "Arrow's extension type " + name, "cast it to a plain type before writing it");
    };
  }

  private static JsonValue json(String metadata) {
    return JsonValue.parse(metadata == null || metadata.isEmpty() ? "{}" : metadata);
  }

  /** A tensor of variable shape is a record that has its shape as a field. */
  private static Meaning tensor(JsonValue metadata) {
    List<Integer> order = numbers(metadata.get("permutation"));
    if (!order.equals(IntStream.range(0, order.size()).boxed().toList())) {
      return Meaning.refused("a tensor with permuted dimensions", "write it in row-major order");
    }
    List<Integer> shape = numbers(metadata.get("shape"));
    return Meaning.ofNested(
        stored -> stored.column().kind() == Kind.LIST ? reshaped(stored, shape) : stored);
  }

  private static List<Integer> numbers(JsonValue list) {
    return list.isNull()
        ? List.of()
        : list.asList().stream().map(number -> Math.toIntExact(number.asLong())).toList();
  }

  private static ColumnValues reshaped(ColumnValues flat, List<Integer> shape) {
    Column column = flat.column();
    for (int i = 1; i < shape.size(); i++) {
      column = Column.of(column.name(), Kind.LIST, List.of(column));
    }
    return new ColumnValues(column, () -> reshaped((List<?>) flat.values().get(), shape));
  }

  private static List<?> reshaped(List<?> flat, List<Integer> shape) {
    if (shape.size() <= 1 || flat.isEmpty()) {
      return flat;
    }
    int rows = shape.get(0);
    if (rows <= 0 || flat.size() % rows != 0) {
      throw new IllegalStateException("a tensor does not have its shape");
    }
    int size = flat.size() / rows;
    List<Integer> inner = shape.subList(1, shape.size());
    return IntStream.range(0, rows)
        .mapToObj(row -> reshaped(flat.subList(row * size, (row + 1) * size), inner))
        .toList();
  }

  /** Adds to the fields {@code left} and {@code right} which of them belong to the interval. */
  private static Meaning interval(String closed) {
    return Meaning.ofNested(
        stored -> {
          List<Column> fields = new ArrayList<>(stored.column().children());
          fields.add(Column.of(CLOSED, Kind.STRING));
          return new ColumnValues(
              Column.of(stored.column().name(), Kind.RECORD, fields),
              () -> {
                Map<Object, Object> record = new LinkedHashMap<>((Map<?, ?>) stored.values().get());
                record.put(CLOSED, closed);
                return record;
              });
        });
  }
}
