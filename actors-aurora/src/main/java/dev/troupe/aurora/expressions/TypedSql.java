package dev.troupe.aurora.expressions;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.migration.TimeCollations;
import dev.troupe.aurora.types.Inference;
import dev.troupe.aurora.types.SqlType;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks and rewrites the statements of PostgreSQL's port, for one version of the schema. */
public final class TypedSql {
  /** The words by which the port knows a refusal. */
  public static final String REFUSED = " may not give PostgreSQL's answer in SQLite; write ";

  private static final int CACHED_STATEMENTS = 128;
  private static final int LONGEST_CACHED_TEXT = 8 << 10;

  private final Inference.Database database;
  private final Tables tables;
  private final Map<String, Checked> cache = new LinkedHashMap<>(CACHED_STATEMENTS, 0.75f, true);

  /**
   * A statement as it is to run.
   *
   * @param before a statement that takes effect together with it; mostly empty
   * @param columns those of the client's text if it has been changed; else empty
   */
  public record Checked(String before, String sql, List<SqlColumn> columns, ZoneId zone) {}

  /** Reads the schema as statements need it. */
  public TypedSql(Inference.Database database) {
    this.database = database;
    tables = new Tables(database);
  }

  static SqlException refusal(String what, String remedy) {
    return new SqlException(SqlException.Reason.SQL, what + REFUSED + remedy);
  }

  /** Takes a statement behind its {@link Declarations}, and fails if it is refused. */
  public Checked checked(String sql) {
    if (sql.length() > LONGEST_CACHED_TEXT) {
      return check(sql);
    }
    Checked checked = cache.computeIfAbsent(sql, this::check);
    if (cache.size() > CACHED_STATEMENTS) {
      cache.remove(cache.keySet().iterator().next());
    }
    return checked;
  }

  private Checked check(String declared) {
    Declarations declarations = Declarations.of(declared);
    String sql = TimeCollations.removed(Declarations.behind(declared));
    if (declarations.parameters().stream().noneMatch(it -> it.isTemporal() || it == SqlType.NUMBER)
        && !tables.mayGiveGuardedTypes(sql)) {
      return new Checked("", sql, List.of(), declarations.zone());
    }
    try {
      StatementReader reader = new StatementReader(new Source(sql, declarations), tables);
      String edited = reader.read();
      return new Checked(
          reader.before,
          edited,
          edited.equals(sql) ? List.of() : database.describe(sql).columns(),
          declarations.zone());
    } catch (Source.Unreadable e) {
      database.describe(sql); // A mistake gets SQLite's own message.
      throw refusal(
          "the statement, whose types are unclear near \"" + e.getMessage() + "\",",
          "names in double quotes, and each table, view and WITH query before its use");
    }
  }
}
