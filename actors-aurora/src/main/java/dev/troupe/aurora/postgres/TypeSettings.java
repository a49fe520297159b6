package dev.troupe.aurora.postgres;

import dev.troupe.aurora.types.TimeCollation;

/**
 * A session's settings for types.
 *
 * @param dates the value of {@code postgres_types}
 * @param storedZone the collation for a time with a zone and a stored one without
 * @param zone the one that the client has named; empty for UTC
 */
record TypeSettings(Style style, String dates, TimeCollation storedZone, String zone) {
  static final TypeSettings PRINTED =
      new TypeSettings(Style.PRINTED, "off", TimeCollation.TROUPE_TIME_UTC, "");

  /** The values of {@code type_style}. */
  enum Style {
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
  boolean postgresTypes() {
    return readsAsPostgres() || (style == Style.NUMERIC && dates.equals("auto"));
  }

  /** Whether a TIMESTAMP drops a zone, and is in UTC. Only the client's own setting says so. */
  boolean readsAsPostgres() {
    return dates.equals("on");
  }

  boolean hasOwnZone() {
    return !zone.isEmpty();
  }

  TypeSettings withPostgresTypes() {
    return new TypeSettings(style, "on", storedZone, zone);
  }

  /** Whether results that are dates or timestamps have their types. */
  boolean sendsDates(boolean askedAhead) {
    return dates.equals("dates") || (askedAhead && dates.equals("auto"));
  }
}
