package dev.troupe.aurora.expressions;

import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeCollation;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The facts about a statement that only PostgreSQL's port knows. They reach the engine as a comment
 * before the statement.
 *
 * @param storedZone the collation for a time with a zone and a stored one without
 * @param zone the one that the client has named; empty for UTC
 * @param parameters their declared types; {@code NUMBER} stands for a numeric
 */
public record Declarations(TimeCollation storedZone, String zone, List<SqlType> parameters) {
  /** Ends the name of a time's type in a CAST, which SQLite then takes for one to text. */
  public static final String AS_TEXT = "_TEXT";

  private static final Pattern COMMENT =
      Pattern.compile(
          "/\\*troupe (TROUPE_TIME_(?:UTC|LOCAL|CHECKED)) ([-+:/\\w]*+) ([-irnsdtpz]*+)\\*/");
  private static final String LETTERS = "-irnsdtpz";
  private static final List<SqlType> TYPES =
      List.of(
          SqlType.NONE,
          SqlType.INTEGER,
          SqlType.REAL,
          SqlType.NUMBER,
          SqlType.TEXT,
          SqlType.DATE,
          SqlType.TIME,
          SqlType.TIMESTAMP,
          SqlType.TIMESTAMPTZ);

  /** Puts the comment before a statement. */
  public String before(String sql) {
    String name = hasOwnZone() ? zone.replaceAll("[^-+:/\\w]", "_") : "";
    StringBuilder out = new StringBuilder("/*troupe " + storedZone + " " + name + " ");
    parameters.forEach(it -> out.append(LETTERS.charAt(Math.max(0, TYPES.indexOf(it)))));
    return out.append("*/").append(sql).toString();
  }

  /** Whether a statement has the comment. */
  public static boolean precede(String sql) {
    return sql.startsWith("/*") && COMMENT.matcher(sql).lookingAt();
  }

  static Declarations of(String sql) {
    MatchResult comment = COMMENT.matcher(sql).results().findFirst().orElseThrow();
    return new Declarations(
        TimeCollation.valueOf(comment.group(1)),
        comment.group(2),
        comment.group(3).chars().mapToObj(it -> TYPES.get(LETTERS.indexOf(it))).toList());
  }

  boolean hasOwnZone() {
    return !zone.isEmpty();
  }

  /** Counts from 1. */
  Kind parameter(int number) {
    SqlType type = number > parameters.size() ? SqlType.NONE : parameters.get(number - 1);
    return switch (type) {
      case NONE -> Kind.UNKNOWN;
      case NUMBER -> Kind.NUMERIC;
      default -> Kind.valueOf(type.name());
    };
  }
}
