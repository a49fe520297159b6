package dev.troupe.aurora.postgres;

import java.util.Map;

/** The clients for which the same message means something else than for the rest. */
enum Driver {
  /** It names the types of all parameters but dates and times. */
  PGJDBC,
  /** It has only binary forms, and refuses an argument that is not of the described type. */
  ASYNCPG,
  /** It asks for the types of results before a statement runs, and parses JSON. */
  POSTGRES_JS,
  /** It makes a string of an int8, and "0" is true. */
  NODE_PG,
  /** It only prints values. */
  PSQL,
  OTHER;

  /** The protocol has no field for it, but each has its own startup parameters. */
  static Driver of(Map<String, String> startup) {
    if ("'utf-8'".equals(startup.get("client_encoding"))) {
      return ASYNCPG;
    } else if ("ISO".equals(startup.get("datestyle")) && startup.containsKey("timezone")) {
      return PGJDBC;
    }
    return switch (startup.getOrDefault("application_name", "")) {
      case "postgres.js" -> POSTGRES_JS;
      case "psql" -> PSQL;
      default -> "UTF8".equals(startup.get("client_encoding")) ? NODE_PG : OTHER;
    };
  }
}
