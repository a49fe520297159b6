package dev.troupe.aurora.postgres.values;

import dev.troupe.aurora.expressions.Declarations;
import dev.troupe.aurora.expressions.Declarations.StoredZone;
import dev.troupe.aurora.types.SqlType;
import java.time.ZoneOffset;
import java.util.List;

/**
 * A session's settings for types.
 *
 * @param dates the value of {@code postgres_types}
 * @param session what the engine must know of the session
 */
public record TypeSettings(Style style, String dates, Declarations session) {
  public static final TypeSettings PRINTED =
      new TypeSettings(
          Style.PRINTED,
          "off",
          new Declarations(StoredZone.CHECKED, ZoneOffset.UTC, false, List.of()));

  /** The values of {@code type_style}. */
  public enum Style {
    PLAIN,
    /** Each parameter has its column's type, for drivers that bind no value to {@code cstring}. */
    STRICT,
    /** Values have PostgreSQL's types, and parameters that are numbers or truth values numeric. */
    NUMERIC,
    /** Parameters and results without a type are described as JSON, which tells 7 from "7". */
    JSON,
    /** Strings are declared, so an undeclared parameter may be a date anywhere. */
    JDBC,
    /** Results are only printed, so none is refused. */
    PRINTED
  }

  /** Whether dates, times and UUIDs have PostgreSQL's types, as parameters and as results. */
  public boolean postgresTypes() {
    return dates.equals("on") || (style == Style.NUMERIC && dates.equals("auto"));
  }

  public Declarations declarations(List<SqlType> parameters) {
    return new Declarations(
        session.storedZone(), session.zone(), session.checksTypes(), parameters);
  }

  /** Whether results that are dates or timestamps have their types. */
  boolean sendsDates(boolean askedAhead) {
    return dates.equals("dates") || (askedAhead && dates.equals("auto"));
  }
}
