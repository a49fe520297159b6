package dev.troupe.aurora.types;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the quoted texts with which views, triggers, checks and indexes may compare a column. No
 * program of a write shows its views, so this goes by their SQL, and rather finds one too many.
 */
final class SchemaTexts {
  /** A table's own definitions, and all that may read it from outside. */
  private static final String OBJECTS =
      "SELECT name, sql, tbl_name = ?1 COLLATE NOCASE AS own FROM sqlite_schema"
          + " WHERE sql NOTNULL AND (own OR type IN ('view', 'trigger')) ORDER BY rowid";

  private static final String TEXT = "'(?:[^']++|'')*+'";
  private static final Pattern ANY_TEXT = Pattern.compile(TEXT);

  /** A text behind a plus is compared beside its converted value. */
  private static final Pattern HARMLESS =
      Pattern.compile("(?i)(?:DEFAULT[\\s(]*+|\\+)" + TEXT + "|(" + TEXT + ")");

  private static final String OPERATOR =
      "[\\s(=<>!]|\\b(?:IS|NOT|IN|DISTINCT|FROM|BETWEEN|WHEN|LIKE|GLOB)\\b";

  private final List<String> definitions = new ArrayList<>();

  SchemaTexts(Inference.Database database, String table) {
    String sources = Pattern.quote(table);
    for (List<Object> row : database.rows(OBJECTS, table)) {
      String sql = HARMLESS.matcher((String) row.get(1)).replaceAll("$1");
      if (row.get(2).equals(1L)) {
        definitions.add(sql);
      } else if (Pattern.compile("(?i)(?<!\\w)(" + sources + ")(?!\\w)").matcher(sql).find()) {
        sources += "|" + Pattern.quote((String) row.get(0));
        definitions.add(sql.replaceAll("(?i)\\b(new|old)\\.\\W?\\w+", "other"));
      }
    }
    definitions.removeIf(it -> it.indexOf('\'') < 0);
  }

  Set<String> comparedWith(String column) {
    if (definitions.isEmpty()) {
      return Set.of();
    }
    Pattern comparison =
        Pattern.compile(
            "(?i)(?<!\\w)%1$s[\"`\\]]?(?:%2$s|[,)])++'|'(?:%2$s)++(?:\\w++\\.)?[\"`\\[]?%1$s(?!\\w)"
                .formatted(Pattern.quote(column), OPERATOR));
    return definitions.stream()
        .filter(it -> comparison.matcher(it).find())
        .flatMap(it -> ANY_TEXT.matcher(it).results().map(MatchResult::group))
        .map(it -> it.substring(1, it.length() - 1).replace("''", "'"))
        .collect(Collectors.toUnmodifiableSet());
  }
}
