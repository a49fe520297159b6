package dev.troupe.aurora.postgres.catalog;

import static dev.troupe.aurora.postgres.catalog.CatalogQuery.row;
import static dev.troupe.aurora.postgres.catalog.Listings.RELATIONS;
import static java.util.Objects.requireNonNullElse;

import dev.troupe.aurora.expressions.ColumnTypes;
import dev.troupe.aurora.postgres.catalog.TableText.Clause;
import dev.troupe.aurora.tokens.Tokens;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists a table's indexes, checks and foreign keys for psql. A constraint without a name is shown
 * with one in PostgreSQL's style.
 */
final class Constraints {
  private static final Comparator<List<Object>> BY_NAME =
      Comparator.comparing(it -> (String) it.get(0));

  private Constraints() {}

  static CatalogQuery indexes(String id) {
    return new CatalogQuery(
            "relname indisprimary indisunique:BOOLEAN indisclustered indisvalid pg_get_indexdef pg_get_constraintdef"
                + " contype condeferrable condeferred indisreplident reltablespace:INT conperiod",
            """
            SELECT 'p', 1, c.name, c.sql, group_concat(quote(a.name) ORDER BY a.pk)
            FROM %1$s, pragma_table_info(c.name) a WHERE c.id = %2$s AND a.pk GROUP BY c.id
            UNION ALL
            SELECT i.origin, i."unique", iif(s.sql IS NULL, c.name, i.name), coalesce(s.sql, c.sql),
              (SELECT group_concat(quote(name) ORDER BY seqno) FROM pragma_index_info(i.name))
            FROM %1$s, pragma_index_list(c.name) i, sqlite_schema s
            WHERE c.id = %2$s AND i.origin != 'pk' AND s.name = i.name AND s.type = 'index'
            """
                .formatted(RELATIONS, id))
        .each((it, client) -> index(it))
        .sorted(
            Comparator.<List<Object>, Boolean>comparing(it -> it.get(1).equals("f"))
                .thenComparing(BY_NAME));
  }

  private static List<Object> index(List<Object> found) {
    Object origin = found.get(0);
    String name = (String) found.get(2);
    String sql = (String) found.get(3);
    List<String> columns = names(found.get(4));
    String keys = bracketed(columns);
    if (origin.equals("c")) {
      Tokens tokens = new Tokens(sql);
      tokens.skipTo("(");
      keys = sql.substring(tokens.start()).strip();
    } else if (origin.equals("p")) {
      name = nameAmong(new TableText(sql).all("PRIMARY").stream(), name + "_pkey");
    } else {
      Stream<Clause> clauses =
          new TableText(sql).all("UNIQUE").stream().filter(it -> isOn(it, columns));
      name = nameAmong(clauses, name + "_" + String.join("_", columns) + "_key");
    }
    String primary = origin.equals("p") ? "t" : "f";
    return row(
        name,
        primary,
        found.get(1),
        "f",
        "t",
        " USING btree " + keys,
        null,
        origin,
        "f",
        "f",
        "f",
        0L,
        "f");
  }

  private static boolean isOn(Clause clause, List<String> columns) {
    return columns.equals(
        clause.column() == null ? names(clause.argument()) : List.of(clause.column()));
  }

  private static String nameAmong(Stream<Clause> clauses, String otherwise) {
    return clauses.map(Clause::name).filter(Objects::nonNull).findFirst().orElse(otherwise);
  }

  static CatalogQuery checks(String id) {
    return new CatalogQuery(
            "conname pg_get_constraintdef",
            "SELECT name, sql FROM " + RELATIONS + "WHERE id = " + id)
        .expanding(
            (it, client) ->
                new TableText((String) it.get(1))
                    .all("CHECK").stream()
                        .filter(check -> ColumnTypes.state(check.name()).isEmpty())
                        .map(check -> check(it.get(0), check)))
        .sorted(BY_NAME);
  }

  private static List<Object> check(Object table, Clause check) {
    String usual = table + (check.column() == null ? "" : "_" + check.column()) + "_check";
    return row(requireNonNullElse(check.name(), usual), "CHECK (" + check.argument() + ")");
  }

  static CatalogQuery foreignKeysFrom(String id) {
    return foreignKeys("c.id = " + id);
  }

  static CatalogQuery foreignKeysTo(String id) {
    return foreignKeys(
        "f.\"table\" COLLATE NOCASE = (SELECT name FROM sqlite_schema WHERE rowid = " + id + ")");
  }

  /** psql reads these columns by name. */
  private static CatalogQuery foreignKeys(String condition) {
    return new CatalogQuery(
            "conname ontable condef sametable",
            """
            SELECT c.name, c.sql, f.id, group_concat(quote(f."from") ORDER BY f.seq), f."table",
              group_concat(quote(coalesce(f."to",
                (SELECT name FROM pragma_table_info(f."table") WHERE pk = f.seq + 1), '?'))
                ORDER BY f.seq),
              iif(f.on_update = 'NO ACTION', '', ' ON UPDATE ' || f.on_update)
                || iif(f.on_delete = 'NO ACTION', '', ' ON DELETE ' || f.on_delete)
            FROM %s, pragma_foreign_key_list(c.name) f WHERE %s GROUP BY c.id, f.id
            """
                .formatted(RELATIONS, condition))
        .each((it, client) -> foreignKey(it))
        .sorted(BY_NAME);
  }

  private static List<Object> foreignKey(List<Object> found) {
    String table = (String) found.get(0);
    TableText text = new TableText((String) found.get(1));
    List<Clause> written = text.all("REFERENCES");
    int place =
        written.size() - 1 - ((Long) found.get(2)).intValue(); // SQLite counts from the last
    List<String> from = names(found.get(3));
    String target = Quoting.shown((String) found.get(4)) + bracketed(names(found.get(5)));
    String timing = text.isDeferred(place) ? " DEFERRABLE INITIALLY DEFERRED" : "";
    return row(
        requireNonNullElse(
            written.get(place).name(), table + "_" + String.join("_", from) + "_fkey"),
        Quoting.shown(table),
        "FOREIGN KEY " + bracketed(from) + " REFERENCES " + target + found.get(6) + timing,
        "t");
  }

  private static List<String> names(Object betweenCommas) {
    List<String> names = new ArrayList<>();
    Tokens in = new Tokens((String) betweenCommas);
    do {
      names.add(Quoting.take(in));
      in.skipTo(",");
    } while (in.take(","));
    return names;
  }

  private static String bracketed(List<String> names) {
    return names.stream().map(Quoting::shown).collect(Collectors.joining(", ", "(", ")"));
  }
}
