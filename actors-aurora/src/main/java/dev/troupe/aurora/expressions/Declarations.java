package dev.troupe.aurora.expressions;

import dev.troupe.aurora.types.SqlType;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The facts about a statement that only PostgreSQL's port knows. They reach the engine as a comment
 * before the statement.
 *
 * @param storedZone how the texts of an unchecked column are read
 * @param checksTypes whether new columns get their constraints, which all nodes must then satisfy
 * @param parameters their declared types; {@code NUMBER} stands for a numeric
 */
public record Declarations(
    StoredZone storedZone, ZoneId zone, boolean checksTypes, List<SqlType> parameters) {
  /** The values of {@code stored_time_zone}. Nodes exchange the names. */
  public enum StoredZone {
    /** A TIMESTAMP is a moment, and in UTC if it has no offset. */
    UTC,
    /** It is the day and hour that are written. */
    LOCAL,
    /** As LOCAL, but a statement fails if moments may have been meant. */
    CHECKED
  }

  /** Ends the name of a time's type in a CAST, which SQLite then takes for one to text. */
  public static final String AS_TEXT = "_TEXT";

  /** The type in a CAST for a value without a type that is a moment even among texts. */
  public static final String ZONED = "ZONED" + AS_TEXT;

  /** An empty text that is no value of the user. It tells a row's numbers from its texts. */
  public static final String FIRST_TEXT = "char()";

  private static final Pattern COMMENT =
      Pattern.compile(
          "/\\*troupe TROUPE_TIME_(UTC|LOCAL|CHECKED) ([-+:/\\w]*+) ([-irnsdtpz]*+)\\*/(/\\*7\\*/)?");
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
    String name = hasOwnZone() ? SessionZone.name(zone) : "";
    StringBuilder out = new StringBuilder("/*troupe TROUPE_TIME_" + storedZone + " " + name + " ");
    parameters.forEach(it -> out.append(LETTERS.charAt(Math.max(0, TYPES.indexOf(it)))));
    return out.append(checksTypes ? "*//*7*/" : "*/").append(sql).toString();
  }

  /** Whether a statement has the comment. */
  public static boolean precede(String sql) {
    return sql.startsWith("/*") && COMMENT.matcher(sql).lookingAt();
  }

  static Declarations of(String sql) {
    MatchResult comment = COMMENT.matcher(sql).results().findFirst().orElseThrow();
    return new Declarations(
        StoredZone.valueOf(comment.group(1)),
        SessionZone.of(comment.group(2))
            .orElseThrow(
                () -> TypedSql.refusal("the zone " + comment.group(2), "one such as Asia/Tokyo")),
        comment.group(4) != null,
        comment.group(3).chars().mapToObj(it -> TYPES.get(LETTERS.indexOf(it))).toList());
  }

  static String behind(String sql) {
    return COMMENT.matcher(sql).replaceFirst("");
  }

  boolean hasOwnZone() {
    return !zone.equals(ZoneOffset.UTC);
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
