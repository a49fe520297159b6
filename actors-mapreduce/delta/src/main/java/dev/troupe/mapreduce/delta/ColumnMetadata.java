package dev.troupe.mapreduce.delta;

import dev.troupe.mapreduce.api.InvalidJobException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the rules that Spark keeps in a column's metadata: its default, and its length. */
final class ColumnMetadata {
  private static final String DEFAULT = "CURRENT_DEFAULT";

  /** Has the field's type in SQL, such as {@code struct<zip:char(5),street:string>}. */
  private static final String LENGTHS = "__CHAR_VARCHAR_TYPE_STRING";

  private static final Pattern STRING_TYPE =
      Pattern.compile("(?i)(?<=^|[<,: ])(?:string|(?:var)?char\\((\\d{1,10})\\))(?=[>,]|$)");

  private ColumnMetadata() {}

  /** The columns whose default is not null. */
  static List<String> withDefaults(Action schema) {
    return schema.objects("fields").stream()
        .filter(field -> !field.object("metadata").textOr(DEFAULT, "null").equalsIgnoreCase("null"))
        .map(field -> field.text("name"))
        .toList();
  }

  /** The most characters of each {@code char} and {@code varchar}, by its path. */
  static Map<String, Integer> lengths(Action schema) {
    Map<String, Integer> lengths = new TreeMap<>();
    schema.objects("fields").forEach(field -> strings(field.text("name"), field, "type", lengths));
    return lengths;
  }

  /**
   * Returns the paths of the strings in the owner's type, in their order, and notes their limits.
   */
  private static List<String> strings(
      String path, Action owner, String typeName, Map<String, Integer> lengths) {
    List<String> paths = new ArrayList<>();
    if (owner.fields().get(typeName) instanceof Map) {
      Action type = owner.object(typeName);
      for (Action field : type.objects("fields")) {
        paths.addAll(strings(path + "." + field.text("name"), field, "type", lengths));
      }
      for (String part : List.of("element", "key", "value")) {
        paths.addAll(strings(path + "." + part, type, part + "Type", lengths));
      }
    } else if (owner.textOr(typeName, "").equals("string")) {
      paths.add(path);
    }
    if (owner.object("metadata").has(LENGTHS)) {
      String sql = owner.object("metadata").text(LENGTHS);
      List<MatchResult> types = STRING_TYPE.matcher(sql).results().toList();
      if (types.size() != paths.size()) {
        throw new InvalidJobException(
            "Troupe cannot check the lengths of the column %s %s; write the table with Spark"
                .formatted(path, sql));
      }
      for (int i = 0; i < paths.size(); i++) {
        if (types.get(i).group(1) != null) {
          lengths.put(paths.get(i), Integer.valueOf(types.get(i).group(1)));
        }
      }
    }
    return paths;
  }

  /** Says so if a column that stays would lose its default, or no longer fit its lengths. */
  static Optional<String> brokenBy(Action before, Action after) {
    Map<String, Action> fields = SchemaRules.byName(after);
    List<String> lost = new ArrayList<>(withDefaults(before));
    lost.removeAll(withDefaults(after));
    for (Action old : before.objects("fields")) {
      String name = old.text("name");
      Action field = fields.getOrDefault(name, Action.of());
      if (fields.containsKey(name) && lost.contains(name)) {
        return Optional.of(
            "its column %s has a DEFAULT, which another type would lose; drop that in Spark first"
                .formatted(name));
      } else if (field.object("metadata").has(LENGTHS)
          && !field.fields().get("type").equals(old.fields().get("type"))) {
        return Optional.of(
            "its column %s has a char or varchar within; change that column in Spark first"
                .formatted(name));
      }
    }
    return Optional.empty();
  }
}
