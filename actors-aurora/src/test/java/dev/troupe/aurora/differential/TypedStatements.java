package dev.troupe.aurora.differential;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Draws sessions, tables and statements from the grammar {@code typed.sql}, and column types from
 * PostgreSQL's catalogue.
 */
final class TypedStatements {
  /** The statements that share one drawing of the rows. */
  static final int ROUND = 1_000;

  private static final Pattern RULE = Pattern.compile("<([a-z-]+)>");
  private static final int DEEPEST = 5;

  private static final String READS =
      """
      CREATE OR REPLACE FUNCTION reads(type text, sample text) RETURNS boolean LANGUAGE plpgsql AS $$
      BEGIN EXECUTE format('SELECT %L::%s', sample, type); RETURN true;
      EXCEPTION WHEN others THEN RETURN false; END $$
      """;

  /** Each type under both its names, and with a length if it takes one. REAL is SQLite's double. */
  private static final String CATALOGUE =
      """
      SELECT DISTINCT name, sample FROM pg_type t, unnest(?) sample,
        unnest(ARRAY[typname::text, format_type(oid, NULL), CASE WHEN typmodin <> 0 THEN typname || '(3)' END]) name
      WHERE typnamespace = 'pg_catalog'::regnamespace AND typtype IN ('b', 'r', 'm')
        AND name NOT LIKE '"%' AND name <> 'real' AND reads(name, sample) ORDER BY 1, 2
      """;

  /** By the server's URL. */
  private static final Map<String, Map<String, List<String>>> CATALOGUES = new HashMap<>();

  private final Map<String, List<String>> rules = new HashMap<>();
  private final Random random;

  /** The types of PostgreSQL's catalogue, with the samples that each reads. */
  private final Map<String, List<String>> catalogue;

  TypedStatements(long seed, String postgres) throws IOException, SQLException {
    random = new Random(seed);
    List<String> rule = new ArrayList<>();
    for (String line : Files.readAllLines(Work.FOLDER.resolve("typed.sql"))) {
      if (line.startsWith("== ")) {
        rule = rules.computeIfAbsent(line.substring(3), it -> new ArrayList<>());
      } else if (!line.startsWith("--")) {
        rule.addAll(List.of(line.split(" \\| ", -1)));
      }
    }
    if (!CATALOGUES.containsKey(postgres)) {
      CATALOGUES.put(postgres, readCatalogue(postgres, rules.get("samples")));
    }
    catalogue = CATALOGUES.get(postgres);
    rules.put("all-types", List.copyOf(catalogue.keySet()));
  }

  private static Map<String, List<String>> readCatalogue(String url, List<String> samples)
      throws SQLException {
    Map<String, List<String>> catalogue = new TreeMap<>();
    try (Connection db = DriverManager.getConnection("jdbc:" + url)) {
      db.createStatement().execute(READS);
      PreparedStatement query = db.prepareStatement(CATALOGUE);
      query.setArray(1, db.createArrayOf("text", samples.toArray()));
      for (ResultSet rows = query.executeQuery(); rows.next(); ) {
        catalogue
            .computeIfAbsent(rows.getString(1), it -> new ArrayList<>())
            .add(rows.getString(2));
      }
    }
    return catalogue;
  }

  /** Draws each line of a rule. */
  List<String> all(String rule) {
    return rules.get(rule).stream().map(it -> expand(it, 0, "")).toList();
  }

  /** Its schema is the settings of its session. */
  Cases round(int statements) {
    return new Cases(all("session"), Stream.generate(this::statement).limit(statements).toList());
  }

  private Cases.Case statement() {
    String type = any(rules.get("all-types"));
    rules.put("catalogue", List.of(type));
    rules.put("sample", catalogue.get(type));
    return Cases.parse(expand("<statement>", 0, any(rules.get("types"))));
  }

  private String expand(String text, int depth, String type) {
    return RULE.matcher(text.replace("@", type))
        .replaceAll(it -> Matcher.quoteReplacement(draw(it.group(1), depth, type)));
  }

  /** A rule with leaves takes one of those, the more likely the deeper it stands. */
  private String draw(String name, int depth, String type) {
    if (rules.containsKey(name + "-leaf") && random.nextInt(DEEPEST) < depth) {
      return draw(name + "-leaf", depth, type);
    }
    String own = rules.get("types").contains(name) ? name : type;
    return expand(any(rules.get(name)), depth + (rules.containsKey(name + "-leaf") ? 2 : 0), own);
  }

  private String any(List<String> all) {
    return all.get(random.nextInt(all.size()));
  }
}
