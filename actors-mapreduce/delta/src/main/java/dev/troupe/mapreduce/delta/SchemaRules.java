package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.task.table.Constraints;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Decides on a table's schema after a run. It keeps all that the run's columns do not contradict.
 */
final class SchemaRules {
  private static final Map<String, Integer> BITS = Map.of("byte", Byte.SIZE, "short", Short.SIZE);
  private static final Pattern PART = Pattern.compile("(?s)(.*/)?part-[mr]-\\d+[^/]*");

  private SchemaRules() {}

  /**
   * A table's struct, array, map or field, with the fields and types of the run's.
   *
   * @param replaces whether the fields go that the run lacks
   */
  static Action merged(Action table, Action run, boolean replaces) {
    if (Schema.isUntyped(run)) {
      return table;
    }
    Action merged = Schema.isUntyped(table) ? without(table, Schema.UNTYPED::equals) : table;
    for (String inner : Schema.INNER) {
      Object theirs = table.fields().get(inner);
      Object ours = run.fields().get(inner);
      if (theirs instanceof Map
          && ours instanceof Map
          && table.object(inner).text("type").equals(run.object(inner).text("type"))) {
        merged =
            merged.with(inner, merged(table.object(inner), run.object(inner), replaces).fields());
      } else if (ours != null && !isWrittenAs(theirs, ours)) {
        // Defaults, lengths and notes of widening speak of the old type.
        merged =
            without(merged, key -> !key.equals("comment") && !key.startsWith(Mappings.PREFIX))
                .with(inner, ours);
      }
    }
    if (!Schema.isPlaceholder(run)) {
      merged = without(merged, Schema.PLACEHOLDER::equals);
    } else if (Schema.isUntyped(table)
        || !merged.fields().get("type").equals(table.fields().get("type"))) {
      merged = asPlaceholder(merged);
    }
    return table.has("fields") ? merged.with("fields", fields(table, run, replaces)) : merged;
  }

  private static List<?> fields(Action table, Action run, boolean replaces) {
    Map<String, Action> theirs = byName(table);
    Map<String, Action> ours = byName(run);
    Set<String> order = new LinkedHashSet<>();
    if (!replaces || theirs.keySet().equals(ours.keySet())) {
      order.addAll(theirs.keySet());
    }
    order.addAll(ours.keySet());
    ours.forEach(
        (name, field) -> theirs.merge(name, field, (old, own) -> merged(old, own, replaces)));
    return order.stream().map(name -> theirs.get(name).fields()).toList();
  }

  static Map<String, Action> byName(Action struct) {
    Map<String, Action> fields = new LinkedHashMap<>();
    struct.objects("fields").forEach(field -> fields.put(field.text("name"), field));
    return fields;
  }

  /** Before its tasks run, a run may not know a type, which is {@code void} then. */
  private static boolean isWrittenAs(Object theirs, Object ours) {
    return ours.equals("void")
        || (theirs instanceof String type
            && (type.replace(" ", "").equals(ours)
                || (BITS.containsKey(type) && ours.equals("integer"))));
  }

  private static Action without(Action field, Predicate<String> keys) {
    if (!field.has("metadata")) {
      return field;
    }
    Map<?, ?> metadata = new LinkedHashMap<>(field.object("metadata").fields());
    metadata.keySet().removeIf(key -> keys.test(key.toString()));
    return field.with("metadata", metadata);
  }

  private static Action asPlaceholder(Action field) {
    return field.with(
        "metadata", field.object("metadata").with(Schema.PLACEHOLDER, "true").fields());
  }

  /** The schema with ints in place of the bytes and shorts of some columns. */
  static Action widened(Action schema, Predicate<String> columns) {
    return withFields(schema, field -> columns.test(field.text("name")) ? widened(field) : field);
  }

  private static Action widened(Action type) {
    Action wide = type.has("fields") ? withFields(type, SchemaRules::widened) : type;
    for (String inner : Schema.INNER) {
      if (type.fields().get(inner) instanceof Map) {
        wide = wide.with(inner, widened(type.object(inner)).fields());
      } else if (BITS.containsKey(type.textOr(inner, ""))) {
        wide = wide.with(inner, "integer");
      }
    }
    return wide;
  }

  private static Action withFields(Action struct, UnaryOperator<Action> change) {
    return struct.with(
        "fields", struct.objects("fields").stream().map(change).map(Action::fields).toList());
  }

  /** A run's schema, whose untyped columns come after all of these files. */
  static Action untypedAfter(Action schema, Collection<Action> files) {
    String newest = String.valueOf(files.stream().mapToLong(SchemaRules::timeOf).max().orElse(0));
    return withFields(
        schema,
        field ->
            Schema.isUntyped(field)
                ? field.with("metadata", Map.of(Schema.UNTYPED, newest))
                : field);
  }

  /** Another program's file may store an untyped column as strings, as after a compaction. */
  static Action typedBy(Action schema, Collection<Action> files) {
    return withFields(
        schema,
        field -> {
          if (!Schema.isUntyped(field)) {
            return field;
          }
          long after = Long.parseLong(field.object("metadata").text(Schema.UNTYPED));
          return files.stream()
                  .anyMatch(
                      file -> timeOf(file) > after && !PART.matcher(file.text("path")).matches())
              ? asPlaceholder(without(field, Schema.UNTYPED::equals))
              : field;
        });
  }

  static long timeOf(Action file) {
    return file.has("modificationTime") ? file.number("modificationTime") : 0;
  }

  /** A NOT NULL of a column that is not nested is left to the file's statistics. */
  static Constraints constraints(Action schema) {
    Constraints all =
        new Constraints(new TreeMap<>(), new TreeSet<>(), ColumnMetadata.lengths(schema));
    schema
        .objects("fields")
        .forEach(
            field ->
                add(
                    field.text("name"),
                    field,
                    "type",
                    field.fields().get("type") instanceof Map ? "nullable" : "",
                    all));
    return all;
  }

  /**
   * Takes the names of the owner's fields that have the type, and that say whether it may be null.
   */
  private static void add(
      String path, Action owner, String typeName, String nullable, Constraints all) {
    if (owner.has(nullable) && !owner.isTrue(nullable)) {
      all.notNull().add(path);
    }
    if (owner.fields().get(typeName) instanceof String type) {
      all.bits().compute(path, (same, none) -> BITS.get(type));
      return;
    }
    Action type = owner.object(typeName);
    type.objects("fields")
        .forEach(field -> add(path + "." + field.text("name"), field, "type", "nullable", all));
    if (type.has("elementType")) {
      add(path + ".element", type, "elementType", "containsNull", all);
    } else if (type.has("keyType")) {
      add(path + ".key", type, "keyType", "", all);
      add(path + ".value", type, "valueType", "valueContainsNull", all);
    }
  }
}
