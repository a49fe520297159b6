package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.Variables.STYLE;
import static dev.troupe.aurora.postgres.Variables.TYPES;

import dev.troupe.aurora.postgres.values.TypeSettings;
import java.util.Map;

/**
 * Chooses the types in which a login is told of parameters and results, since drivers decode them
 * in ways that exclude each other. A text means the same under each, but for {@link
 * TypeSettings.Style#JDBC}. Any client may set others.
 */
final class LoginDefaults {
  private LoginDefaults() {}

  static Map<String, String> of(Map<String, String> startup) {
    if ("'utf-8'".equals(startup.get("client_encoding"))) { // asyncpg
      return Map.of(STYLE, "numeric");
    } else if ("ISO".equals(startup.get("datestyle")) && startup.containsKey("timezone")) {
      return Map.of(STYLE, "jdbc");
    }
    return switch (startup.getOrDefault("application_name", "")) {
      case "postgres.js" -> Map.of(STYLE, "json");
      case "psql" -> Map.of(STYLE, "printed");
      default ->
          Map.of(
              STYLE,
              startup.containsKey("client_encoding") ? "strict" : "plain",
              // A client that asks for a style of dates is going to parse them.
              TYPES,
              startup.containsKey("datestyle") ? "dates" : "auto");
    };
  }
}
