package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.task.table.ColumnMapping;
import dev.troupe.mapreduce.task.table.ColumnMapping.Field;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a table's "Column Mapping" from its properties and its schema. */
final class Mappings {
  /** Begins the keys in a field's metadata, and the table's properties. */
  static final String PREFIX = "delta.columnMapping.";

  private static final String NAME = PREFIX + "physicalName";
  private static final String ID = PREFIX + "id";

  private Mappings() {}

  /** The mode counts only if the protocol has the feature. */
  static ColumnMapping of(Snapshot table) {
    String mode = table.properties().textOr(PREFIX + "mode", "none").toLowerCase(Locale.ROOT);
    if (mode.equals("none")
        || (table.protocol().number("minReaderVersion") != 2
            && !table.protocol().texts("readerFeatures").contains("columnMapping"))) {
      return ColumnMapping.NONE;
    } else if (!mode.equals("name") && !mode.equals("id")) {
      throw new IllegalArgumentException("Troupe does not know the columnMapping mode " + mode);
    }
    return new ColumnMapping(mode.equals("id"), children(table.loggedSchema()));
  }

  /** The first field, at any depth, that has no stored name or no id. */
  static Optional<String> unmapped(Action schema) {
    return Schema.walk(schema)
        .flatMap(type -> type.objects("fields").stream())
        .filter(field -> !field.object("metadata").has(NAME) || !field.object("metadata").has(ID))
        .map(field -> field.text("name"))
        .findFirst();
  }

  private static List<Field> children(Action type) {
    if (type.has("fields")) {
      return type.objects("fields").stream()
          .map(
              field ->
                  new Field(
                      field.text("name"),
                      field.object("metadata").text(NAME),
                      (int) field.object("metadata").number(ID),
                      within(field, "type")))
          .toList();
    }
    return Stream.of("elementType", "keyType", "valueType")
        .filter(type::has)
        .map(part -> new Field("", "", 0, within(type, part)))
        .toList();
  }

  private static List<Field> within(Action owner, String type) {
    return owner.fields().get(type) instanceof Map ? children(owner.object(type)) : List.of();
  }
}
