package dev.troupe.aurora.postgres;

import static dev.troupe.aurora.postgres.Variables.STYLE;
import static dev.troupe.aurora.postgres.Variables.TYPES;

import java.util.Map;

/**
 * Chooses the initial {@code type_style} and {@code postgres_types} of a login, so that programs
 * keep the forms of values on which they rely. Any client may set others.
 */
final class LoginDefaults {
  private LoginDefaults() {}

  static Map<String, String> of(Map<String, String> startup) {
    if ("'utf-8'".equals(startup.get("client_encoding"))) { // asyncpg
      return Map.of(STYLE, "numeric", TYPES, "on");
    } else if ("ISO".equals(startup.get("datestyle")) && startup.containsKey("timezone")) {
      return Map.of(STYLE, "jdbc");
    }
    return switch (startup.getOrDefault("application_name", "")) {
      case "postgres.js" -> Map.of(STYLE, "json");
      case "psql" -> Map.of(STYLE, "printed");
      // A client that asks for a style of dates is going to parse them.
      default -> startup.containsKey("datestyle") ? Map.of(TYPES, "dates") : Map.of();
    };
  }
}
