package dev.troupe.aurora.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/** Draws a seed's steps from the statements of {@code work.sql}. */
final class Work {
  static final Path FOLDER = Path.of("src/test/resources/drivers").toAbsolutePath();

  /** The zone of all clients. */
  static final String ZONE = "Asia/Kolkata";

  /** Drivers change their ways after a statement's fifth run. */
  private static final int ROUNDS = 8;

  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

  enum Kind {
    NULL,
    INTEGER,
    REAL,
    DECIMAL,
    TEXT,
    BYTES,
    BOOLEAN,
    DATE,
    TIME,
    INSTANT,
    LOCAL,
    UUID
  }

  /** Each driver makes its language's usual value of it. */
  record Argument(Kind kind, String text) {}

  record Step(String section, String sql, List<Argument> arguments) {
    boolean suitsPostgres() {
      return section.equals("schema") || section.equals("portable") || !suitsSqlite();
    }

    boolean suitsSqlite() {
      return !section.equals("postgres");
    }

    /** Whether statement and schema leave a type or a zone open, so that it may be refused. */
    boolean lacksTypes() {
      return section.equals("untyped") || section.equals("zones");
    }
  }

  private final Random random;

  Work(long seed) {
    random = new Random(seed);
  }

  List<Step> steps() throws IOException {
    List<Step> schema = new ArrayList<>();
    List<Step> rest = new ArrayList<>();
    String section = "";
    for (String line : Files.readAllLines(FOLDER.resolve("work.sql"))) {
      if (line.startsWith("== ")) {
        section = line.substring(3);
      } else if (section.endsWith("schema")) {
        schema.add(step(section, line));
      } else if (!section.isEmpty()) {
        for (int round = 0; round < ROUNDS; round++) {
          rest.add(step(section, line));
        }
      }
    }
    Collections.shuffle(rest, random);
    schema.addAll(rest);
    return schema;
  }

  private Step step(String section, String line) {
    List<Argument> arguments = new ArrayList<>();
    String sql =
        PARAMETER
            .matcher(line)
            .replaceAll(
                name -> {
                  arguments.add(draw(name.group(1)));
                  return "\\$" + arguments.size();
                });
    return new Step(section, sql, arguments);
  }

  private Argument draw(String name) {
    return switch (name) {
      case "null" -> any(Kind.NULL, "");
      case "id" -> any(Kind.INTEGER, "" + random.nextInt(40));
      case "small" -> any(Kind.INTEGER, "" + random.nextInt(5));
      case "long" -> any(Kind.INTEGER, "-1|5000000000|9007199254740993|" + Long.MAX_VALUE);
      case "real" -> any(Kind.REAL, "0.3|0.00001|1e-7|0.30000000000000004|-2.5|3|1e21");
      case "decimal" -> any(Kind.DECIMAL, "19.99|5.00|-0.01");
      case "text" -> any(Kind.TEXT, "2024|20|007|1.50|true||it's|\\x00|a::b|Zoë 𝄞|2024-01-02 +01");
      case "year" -> any(Kind.TEXT, "2024|1999");
      case "bytes" -> any(Kind.BYTES, "8950ff|00ff|ff5c7827|3132c0");
      case "boolean" -> any(Kind.BOOLEAN, "true|false");
      case "date" -> any(Kind.DATE, "2024-02-29|2024-12-31|1999-12-31");
      case "time" -> any(Kind.TIME, "00:00:00|23:59:58");
      case "instant" ->
          any(Kind.INSTANT, "2024-12-31T23:30:00Z|2024-12-31T23:30:00.250Z|1999-01-01T00:00:00Z");
      case "local" -> any(Kind.LOCAL, "2025-01-01T09:00:00|2024-12-31T09:00:00");
      case "recently" ->
          any(Kind.INSTANT, "" + Instant.now().minusSeconds(3600).truncatedTo(ChronoUnit.SECONDS));
      case "seven" -> any(Kind.INTEGER, "7");
      case "digit" -> any(Kind.TEXT, "7");
      case "two" -> any(Kind.REAL, "2.0");
      case "uuid" -> any(Kind.UUID, "123e4567-e89b-12d3-a456-42661417400" + random.nextInt(3));
      default -> throw new IllegalArgumentException(name);
    };
  }

  private Argument any(Kind kind, String choices) {
    String[] all = choices.split("\\|", -1);
    return new Argument(kind, all[random.nextInt(all.length)]);
  }
}
