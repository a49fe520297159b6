package dev.troupe.mapreduce.formats.metadata;

import dev.troupe.mapreduce.api.JsonValue;
import dev.troupe.mapreduce.formats.Intervals;
import dev.troupe.mapreduce.formats.StoredType;
import dev.troupe.mapreduce.task.table.Column.Kind;
import java.util.HashMap;
import java.util.Map;

/** The types of Spark SQL that Parquet and Avro lack. */
public final class SparkTypes {
  /** A property of a type in Avro's schema. */
  public static final String AVRO_PROPERTY = "spark.sql.catalyst.type";

  /** In Parquet's metadata. */
  static final String KEY = "org.apache.spark.sql.parquet.row.metadata";

  private SparkTypes() {}

  static Meaning parse(String note) {
    // Spark's first versions wrote no JSON, and had none of these types.
    return note.startsWith("{") ? of(JsonValue.parse(note)) : Meaning.AS_STORED;
  }

  private static Meaning of(JsonValue type) {
    if (type.plain() instanceof String name) {
      return name.equals("variant")
          ? Meaning.variant()
          : Meaning.ofScalars(stored -> scalar(name, stored));
    }
    return switch (type.get("type").asString()) {
      case "struct" -> record(type);
      case "array" -> Meaning.ofParts(name -> of(type.get("elementType")));
      case "map" ->
          Meaning.ofParts(name -> of(type.get(name.equals(Meaning.KEY) ? "keyType" : "valueType")));
      case "udt" -> userDefined(type);
      default -> Meaning.AS_STORED;
    };
  }

  private static Meaning record(JsonValue type) {
    Map<String, JsonValue> fields = new HashMap<>();
    for (JsonValue field : type.get("fields").asList()) {
      fields.put(field.get("name").asString(), field.get("type"));
    }
    return Meaning.ofParts(
        name -> fields.containsKey(name) ? of(fields.get(name)) : Meaning.AS_STORED);
  }

  /** Spark's own vectors and matrices are records whose fields say all. */
  private static Meaning userDefined(JsonValue type) {
    String name = type.get(type.get("class").isNull() ? "pyClass" : "class").asString();
    return name.matches("org\\.apache\\.spark\\.ml(lib)?\\.linalg\\..*")
        ? Meaning.AS_STORED
        : Meaning.refused("Spark's user-defined type " + name, "store what unwrap_udt makes of it");
  }

  /** For a type such as {@code interval day to second}. */
  public static StoredType scalar(String name, StoredType stored) {
    if (name.startsWith("interval ") && stored.is(Kind.INT)) {
      return Intervals.MONTHS;
    } else if (name.startsWith("interval ") && stored.is(Kind.LONG)) {
      return Intervals.duration(StoredType.MICROS);
    } else if (name.equals("string") && stored.is(Kind.BYTES)) {
      return StoredType.STRING;
    }
    return stored;
  }
}
