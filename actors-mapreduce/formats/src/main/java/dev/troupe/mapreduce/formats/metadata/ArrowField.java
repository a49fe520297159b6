package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.arrow.flatbuf.Decimal;
import org.apache.arrow.flatbuf.DictionaryEncoding;
import org.apache.arrow.flatbuf.Field;
import org.apache.arrow.flatbuf.FixedSizeList;
import org.apache.arrow.flatbuf.Int;
import org.apache.arrow.flatbuf.Timestamp;
import org.apache.arrow.flatbuf.Type;

/**
 * What a field of Arrow says beyond the type of its column in Parquet.
 *
 * @param type a constant of {@link Type}, which tells such layouts as large strings
 * @param size the length of a fixed list, or the bits of a decimal
 * @param indexBits of a dictionary, which is pandas' category; else 0
 */
record ArrowField(
    byte type,
    String zone,
    int size,
    int indexBits,
    boolean signed,
    boolean ordered,
    Map<String, String> metadata) {

  static final ArrowField PLAIN = new ArrowField(Type.NONE, "", 0, 0, false, false, Map.of());

  /** Adds the field and all within it, by paths such as {@code lines[0].price}. */
  static void addAll(String path, Field field, Map<String, ArrowField> all) {
    all.put(path, of(field));
    Field outer = field.typeType() == Type.Map ? field.children(0) : field;
    for (int i = 0; i < outer.childrenLength(); i++) {
      Field inner = outer.children(i);
      addAll(path(path, field.typeType() == Type.Struct_, inner.name(), i), inner, all);
    }
  }

  /** Writers differ in how they name the parts of a list or a map. */
  static String path(String outer, boolean inRecord, String name, int index) {
    return inRecord ? outer + "." + name : outer + "[" + index + "]";
  }

  private static ArrowField of(Field field) {
    Map<String, String> metadata = new TreeMap<>();
    for (int i = 0; i < field.customMetadataLength(); i++) {
      metadata.put(
          field.customMetadata(i).key(),
          Objects.requireNonNullElse(field.customMetadata(i).value(), ""));
    }
    String zone =
        field.typeType() == Type.Timestamp
            ? ((Timestamp) field.type(new Timestamp())).timezone()
            : null;
    int size =
        switch (field.typeType()) {
          case Type.FixedSizeList -> ((FixedSizeList) field.type(new FixedSizeList())).listSize();
          case Type.Decimal -> ((Decimal) field.type(new Decimal())).bitWidth();
          default -> 0;
        };
    DictionaryEncoding dictionary = field.dictionary();
    Int index = dictionary == null ? null : dictionary.indexType();
    return new ArrowField(
        field.typeType(),
        Objects.requireNonNullElse(zone, ""),
        size,
        dictionary == null ? 0 : index == null ? Integer.SIZE : index.bitWidth(),
        index == null || index.isSigned(),
        dictionary != null && dictionary.isOrdered(),
        metadata);
  }

  List<Object> toPlain() {
    return List.of(type, zone, size, indexBits, signed, ordered, metadata);
  }

  static ArrowField parse(JsonValue json) {
    Map<String, String> metadata = new TreeMap<>();
    json.get(6).asMap().forEach((key, value) -> metadata.put(key, value.asString()));
    return new ArrowField(
        (byte) json.get(0).asLong(),
        json.get(1).asString(),
        (int) json.get(2).asLong(),
        (int) json.get(3).asLong(),
        json.get(4).asBoolean(),
        json.get(5).asBoolean(),
        metadata);
  }

  /** Equal for fields whose values mean the same, however they are laid out in memory. */
  Map<String, Object> meaning() {
    Map<String, Object> meaning = new TreeMap<>(metadata);
    meaning.keySet().removeIf(key -> !key.matches("(ARROW:extension:|_PL_ENUM).*"));
    if (!zone.isEmpty()) {
      meaning.put("zone", zone);
    }
    if (indexBits > 0) {
      meaning.put("category", true);
    }
    if (type == Type.FixedSizeList) {
      meaning.put("length", size);
    }
    return meaning;
  }

  /** Whether it is an enum of polars, whose metadata lists its values in their order. */
  boolean isEnum() {
    return metadata.keySet().stream().anyMatch(key -> key.startsWith("_PL_ENUM"));
  }

  /** Whether the index of its dictionary has space for only some thousands of values. */
  boolean isNarrow() {
    return indexBits > 0 && indexBits < Integer.SIZE && !isEnum();
  }
}
