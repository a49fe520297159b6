package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.wire.PgError;
import dev.troupe.aurora.tokens.TokenEditor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A primary key of {@code ALTER TABLE}, which SQLite cannot add. An index keeps its values unique,
 * and two triggers keep NULL out. All are plain SQLite, so they also hold in Hrana and in an
 * export.
 *
 * @param table as it is written
 * @param columns the rest of the statement, from the parenthesis on
 */
record AddedPrimaryKey(String table, String columns) {
  List<String> statements() {
    List<String> all = new ArrayList<>();
    all.add("CREATE UNIQUE INDEX " + named("_pkey") + " ON " + table + columns);
    TokenEditor tokens = new TokenEditor(columns);
    List<String> names =
        tokens.elements(0).stream()
            .filter(at -> tokens.keyword(at + 1).matches("[,)]|ASC|DESC|COLLATE"))
            .map(tokens::text)
            .toList();
    if (!names.isEmpty()) {
      all.addAll(trigger("_pkey_insert", "INSERT", names));
      all.addAll(trigger("_pkey_update", "UPDATE OF rowid, " + String.join(", ", names), names));
      // Shows the present rows to that trigger. A key's column may be generated, and cannot be set.
      all.add(
          "UPDATE %s SET rowid = rowid WHERE %s IS NULL"
              .formatted(table, String.join(" IS NULL OR ", names)));
    }
    return all;
  }

  /** The triggers of an earlier key outlast its index, as NOT NULL does in PostgreSQL. */
  private List<String> trigger(String suffix, String event, List<String> names) {
    String body = names.stream().map(this::check).collect(Collectors.joining(" "));
    return List.of(
        "DROP TRIGGER IF EXISTS " + named(suffix),
        "CREATE TRIGGER %s AFTER %s ON %s BEGIN %s END"
            .formatted(named(suffix), event, table, body));
  }

  private String check(String column) {
    String why = PgError.IS_NULL + TokenEditor.unquoted(table) + "." + TokenEditor.unquoted(column);
    return "SELECT RAISE(ABORT, %s) WHERE new.%s IS NULL;".formatted(Casts.literal(why), column);
  }

  private String named(String suffix) {
    return '"' + TokenEditor.unquoted(table).replace("\"", "\"\"") + suffix + '"';
  }
}
