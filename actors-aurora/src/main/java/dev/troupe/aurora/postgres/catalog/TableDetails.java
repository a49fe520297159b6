package dev.troupe.aurora.postgres.catalog;

import static dev.troupe.aurora.postgres.catalog.CatalogQuery.row;
import static dev.troupe.aurora.postgres.catalog.Listings.COLUMNS;
import static dev.troupe.aurora.postgres.catalog.Listings.IS_ROWID;
import static dev.troupe.aurora.postgres.catalog.Listings.RELATIONS;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Translates the queries of psql's {@code \d TABLE}. They name the table by its OID, which here is
 * the rowid of its entry in {@code sqlite_schema}.
 */
final class TableDetails {
  private static final Map<String, Function<String, CatalogQuery>> KNOWN =
      Map.ofEntries(
          Map.entry(
              "SELECT c.relchecks, c.relkind, c.relhasindex, … c.relispartition, '', c.reltablespace,"
                  + " … am.amname FROM pg_class c … WHERE c.oid = ?",
              TableDetails::summary),
          Map.entry(
              "SELECT a.attname, format_type(a.atttypid, a.atttypmod), (SELECT pg_get_expr … AS attcollation,"
                  + " a.attidentity, a.attgenerated FROM pg_attribute a WHERE a.attrelid = ?"
                  + " AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum",
              TableDetails::columns),
          Map.entry(
              "SELECT c2.relname, i.indisprimary, i.indisunique, i.indisclustered, … WHERE c.oid = ?"
                  + " AND c.oid = i.indrelid AND i.indexrelid = c2.oid ORDER BY i.indisprimary DESC, c2.relname",
              Constraints::indexes),
          Map.entry(
              "SELECT r.conname, pg_get_constraintdef(r.oid, true) FROM pg_constraint r"
                  + " WHERE r.conrelid = ? AND r.contype = 'c' ORDER BY 1",
              Constraints::checks),
          Map.entry(
              "SELECT true AS sametable, conname, … WHERE r.conrelid = ? AND r.contype = 'f'"
                  + " AND conparentid = 0 ORDER BY conname",
              Constraints::foreignKeysFrom),
          Map.entry(
              "SELECT conname, conrelid::regclass AS ontable, … WHERE confrelid IN (SELECT"
                  + " pg_partition_ancestors(?) … AND contype = 'f' AND conparentid = 0 ORDER BY conname",
              Constraints::foreignKeysTo),
          Map.entry(
              "SELECT t.tgname, pg_get_triggerdef(t.oid, true), t.tgenabled, … AS parent FROM pg_trigger t"
                  + " WHERE t.tgrelid = ? AND (NOT t.tgisinternal … ORDER BY 1",
              TableDetails::triggers));

  /** SQLite has no policies, extended statistics, publications or inheritance. */
  private static final List<String> ABSENT =
      List.of(
          "SELECT pol.polname, pol.polpermissive, … FROM pg_policy pol WHERE pol.polrelid = ?",
          "SELECT oid, stxrelid::regclass, … FROM pg_statistic_ext WHERE stxrelid = ?",
          "SELECT pubname … FROM pg_publication p … pg_relation_is_publishable(?)",
          "SELECT c.oid::regclass … FROM pg_class c, pg_inherits i WHERE");

  private TableDetails() {}

  static Optional<CatalogQuery> of(String statement) {
    for (var known : KNOWN.entrySet()) {
      QueryText text = new QueryText(statement);
      if (text.endsAs(known.getKey())) {
        return Optional.of(known.getValue().apply(text.value()));
      }
    }
    return ABSENT.stream()
        .filter(new QueryText(statement)::take)
        .findAny()
        .map(it -> new CatalogQuery("name", "SELECT NULL WHERE 0"));
  }

  /** Makes psql ask for checks, indexes and triggers. It prints only those that it finds. */
  private static CatalogQuery summary(String id) {
    return new CatalogQuery(
        "relchecks:INT relkind relhasindex relhasrules relhastriggers relrowsecurity relforcerowsecurity"
            + " relhasoids relispartition reloptions reltablespace:INT reloftype relpersistence relreplident amname",
        "SELECT 1, kind, 't', 'f', 't', 'f', 'f', 'f', 'f', '', 0, '', 'p', 'd', NULL FROM %s WHERE id = %s"
            .formatted(RELATIONS, id));
  }

  private static CatalogQuery columns(String id) {
    return new CatalogQuery(
            "attname format_type pg_get_expr attnotnull:BOOLEAN attcollation attidentity attgenerated",
            """
            SELECT a.name, lower(a.type), a.dflt_value, a."notnull" OR %1$s, c.sql,
              iif(%1$s, 'd', ''), iif(a.hidden = 3, ' stored', '')
            FROM %2$s WHERE c.id = %3$s ORDER BY a.cid
            """
                .formatted(IS_ROWID, COLUMNS, id))
        .each((it, client) -> column(it));
  }

  private static List<Object> column(List<Object> found) {
    String name = (String) found.get(0);
    TableText table = new TableText((String) found.get(4));
    String generated = table.ofColumn(name, "AS");
    Object value =
        generated == null ? found.get(2) : "generated always as (" + generated + ")" + found.get(6);
    return row(
        name, found.get(1), value, found.get(3), table.ofColumn(name, "COLLATE"), found.get(5), "");
  }

  private static CatalogQuery triggers(String id) {
    return new CatalogQuery(
        "tgname pg_get_triggerdef tgenabled tgisinternal parent",
        """
        SELECT t.name, t.sql, 'O', 'f', NULL FROM %s, sqlite_schema t
        WHERE c.id = %s AND t.type = 'trigger' AND t.tbl_name = c.name COLLATE NOCASE ORDER BY 1
        """
            .formatted(RELATIONS, id));
  }
}
