package dev.troupe.aurora.postgres.catalog;

import static dev.troupe.aurora.postgres.catalog.CatalogQuery.with;

import dev.troupe.aurora.SqlException;
import java.util.Map;
import java.util.Optional;

/**
 * Translates the queries that find tables by name: psql's {@code \dt} and the first step of its
 * {@code \d}, and pgjdbc's {@code getTables} and {@code getColumns}. One with an unknown condition
 * is left alone.
 */
final class Listings {
  /** Tables, views and indexes, as {@code c}. All are in the schema {@code public}. */
  static final String RELATIONS =
      """
      (SELECT rowid AS id, name, type, sql, iif(type = 'table', 'r', substr(type, 1, 1)) AS kind
       FROM sqlite_schema WHERE type != 'trigger' AND name NOT GLOB 'sqlite_*') c
      """;

  /** Relations with their columns, as {@code a}, but for the hidden ones of virtual tables. */
  static final String COLUMNS = RELATIONS + "JOIN pragma_table_xinfo(c.name) a ON a.hidden != 1 ";

  /** A primary key that needs no index is the rowid, which SQLite generates. */
  static final String IS_ROWID =
      "(a.pk AND NOT EXISTS (SELECT 1 FROM pragma_index_list(c.name) WHERE origin = 'pk'))";

  private static final String PSQL_FROM =
      " FROM pg_class c LEFT JOIN pg_namespace n ON n.oid = c.relnamespace";
  private static final Map<String, String> NAMES =
      Map.of("n.nspname", "'public'", "c.relname", "c.name", "attname", "a.name");

  /** No phrase begins with another, so their order does not matter. */
  private static final Map<String, String> PHRASES =
      Map.of(
          "pg_table_is_visible(c.oid)", "1",
          "n.nspname !~ '^pg_'", "1",
          "n.nspname !~ '^pg_toast'", "1",
          "n.nspname ~ '^pg_temp_'", "0",
          "n.nspname <>", "'public' <>",
          "n.nspname =", "'public' =",
          "c.relkind", "c.kind",
          ") c WHERE true", "");

  private final QueryText in;

  private Listings(String statement) {
    in = new QueryText(statement);
  }

  static Optional<CatalogQuery> of(String statement) {
    Listings listings = new Listings(statement);
    return listings.query().map(it -> it.taking(listings.in.parameters()));
  }

  private Optional<CatalogQuery> query() {
    if (in.take("SELECT c.oid, n.nspname, c.relname" + PSQL_FROM + " WHERE")) {
      return condition("ORDER BY 2, 3").map(Listings::ids);
    } else if (in.take(
        "SELECT n.nspname AS Schema, c.relname AS Name, CASE c.relkind … END AS Type,"
            + " pg_get_userbyid(c.relowner) AS Owner"
            + PSQL_FROM)) {
      in.take("LEFT JOIN pg_am am ON am.oid = c.relam");
      return in.take("WHERE")
          ? condition("ORDER BY 1, 2").map(Listings::relations)
          : Optional.empty();
    } else if (in.take(
        "SELECT … AS TABLE_CAT, n.nspname AS TABLE_SCHEM, c.relname AS TABLE_NAME, … AS REF_GENERATION"
            + " FROM pg_namespace n, pg_class c LEFT JOIN pg_description … WHERE c.relnamespace = n.oid")) {
      return condition("ORDER BY TABLE_TYPE, TABLE_SCHEM, TABLE_NAME").map(Listings::tables);
    } else if (in.take(
        "SELECT * FROM (SELECT … n.nspname, c.relname, a.attname, a.atttypid, … t.typbasetype, t.typtype"
            + " FROM pg_namespace n … WHERE c.relkind IN ('r', 'p', 'v', 'f', 'm')"
            + " AND a.attnum > 0 AND NOT a.attisdropped")) {
      return condition("ORDER BY nspname, c.relname, attnum").map(Listings::columns);
    }
    return Optional.empty();
  }

  private static CatalogQuery ids(String condition) {
    return new CatalogQuery(
        "oid:INT nspname relname",
        "SELECT id, 'public', name FROM %s WHERE %s ORDER BY name".formatted(RELATIONS, condition));
  }

  private static CatalogQuery relations(String condition) {
    return new CatalogQuery(
            "Schema Name Type Owner",
            "SELECT 'public', name, type, NULL FROM %s WHERE %s ORDER BY name"
                .formatted(RELATIONS, condition))
        .each((row, client) -> with(row, 3, client.user()));
  }

  private static CatalogQuery tables(String furtherConditions) {
    return new CatalogQuery(
            "TABLE_CAT TABLE_SCHEM TABLE_NAME TABLE_TYPE REMARKS TYPE_CAT TYPE_SCHEM TYPE_NAME"
                + " SELF_REFERENCING_COL_NAME REF_GENERATION",
            """
            SELECT NULL, 'public', name, upper(type), NULL, '', '', '', '', ''
            FROM %s WHERE 1 %s ORDER BY type, name
            """
                .formatted(RELATIONS, furtherConditions))
        .each((row, client) -> with(row, 0, client.database()));
  }

  /** Only the columns that pgjdbc reads, which it does by name. SQLite limits no length. */
  private static CatalogQuery columns(String furtherConditions) {
    return new CatalogQuery(
            "atttypid:INT adsrc attnum:INT attgenerated current_database nspname relname attname attnotnull:BOOLEAN"
                + " attidentity atttypmod:INT description typbasetype:INT typtype",
            """
            SELECT a.type, iif(a.hidden, c.sql, a.dflt_value), a.cid + 1, iif(a.hidden, 's', NULL),
              NULL, 'public', c.name, a.name, a."notnull" OR %1$s, iif(%1$s, 'd', NULL),
              -1, NULL, 0, 'b'
            FROM %2$s WHERE c.kind != 'i' %3$s ORDER BY c.name, a.cid
            """
                .formatted(IS_ROWID, COLUMNS, furtherConditions))
        .each(
            (row, client) -> {
              long type = client.typeOid().applyAsInt((String) row.get(0));
              Object source =
                  row.get(3) == null
                      ? row.get(1)
                      : "("
                          + new TableText((String) row.get(1)).ofColumn((String) row.get(7), "AS")
                          + ")";
              return with(with(with(row, 0, type), 1, source), 4, client.database());
            });
  }

  private Optional<String> condition(String ending) {
    StringBuilder sql = new StringBuilder();
    for (String term = term(); term != null; term = term()) {
      sql.append(' ').append(term);
    }
    return in.endsAs(ending) ? Optional.of(sql.toString()) : Optional.empty();
  }

  /** The next piece of a condition, for SQLite; null if it is not known. */
  private String term() {
    for (var name : NAMES.entrySet()) {
      if (in.take(name.getKey() + " LIKE ?")) {
        return like(name.getValue(), in.value());
      } else if (in.take(name.getKey() + " OPERATOR(~) ? COLLATE default")) {
        return like(name.getValue(), Quoting.literal(likePattern(Quoting.unquoted(in.value()))));
      }
    }
    for (var phrase : PHRASES.entrySet()) {
      if (in.take(phrase.getKey())) {
        return phrase.getValue();
      }
    }
    for (String same : new String[] {"AND", "OR", "IN", "false", "=", "(", ")", ","}) {
      if (in.take(same)) {
        return same;
      }
    }
    return in.take("?") ? in.value() : null;
  }

  /** Case does not count in SQLite's names, whatever the session has set for LIKE. */
  private static String like(String name, String pattern) {
    return "lower(%s) LIKE lower(%s) ESCAPE '\\'".formatted(name, pattern);
  }

  /** psql makes a regular expression of a name with {@code *} and {@code ?}. */
  private static String likePattern(String regex) {
    if (!regex.matches("(?s)\\^\\((?:\\\\\\W|\\.\\*|[^\\\\|*+?()\\[{^$])*+\\)\\$")) {
      throw new SqlException(
          SqlException.Reason.REFUSED, "a pattern of names may have only the wildcards * and ?");
    }
    StringBuilder like = new StringBuilder();
    for (int at = 2; at < regex.length() - 2; at++) {
      if (regex.startsWith(".*", at)) {
        like.append('%');
        at++;
      } else if (regex.charAt(at) == '.') {
        like.append('_');
      } else {
        char c = regex.charAt(regex.charAt(at) == '\\' ? ++at : at);
        like.append("%_\\".indexOf(c) >= 0 ? "\\" : "").append(c);
      }
    }
    return like.toString();
  }
}
