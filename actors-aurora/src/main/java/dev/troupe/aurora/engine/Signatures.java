package dev.troupe.aurora.engine;

import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.expressions.TypedSql;
import dev.troupe.aurora.types.Inference;
import dev.troupe.aurora.types.Signature;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs {@link Inference} and {@link TypedSql} on a connection, anew when the schema has changed.
 */
final class Signatures implements Inference.Database {
  /** Bounds the heap for EXPLAIN, whose rows are no client's result. */
  private static final long MAX_BYTES = 48 << 20;

  private final Connection connection;
  private final Limits limits;

  /** SQLite compiles it again after each change. The schema's version may repeat after ROLLBACK. */
  private final Prepared probe;

  private int compilations = -1;
  private Inference inference;
  private TypedSql typed;

  Signatures(Connection connection, Limits limits) {
    this.connection = connection;
    this.limits = limits;
    this.probe = connection.prepare("SELECT 1 FROM sqlite_schema LIMIT 0");
  }

  Signature of(String sql) {
    refresh();
    return inference.signature(sql);
  }

  TypedSql.Checked checked(String sql) {
    refresh();
    typed = typed == null ? new TypedSql(this) : typed;
    return typed.checked(sql);
  }

  private void refresh() {
    rows(probe);
    if (compilations != probe.compilations()) {
      compilations = probe.compilations();
      inference = new Inference(this);
      typed = null;
    }
  }

  @Override
  public SqlDescription describe(String sql) {
    return connection.describe(sql);
  }

  @Override
  public List<List<Object>> rows(String sql, Object... arguments) {
    Prepared statement = connection.prepare(sql);
    try {
      connection.check(arguments.length == 0 ? 0 : statement.bind(List.of(), List.of(arguments)));
      List<List<Object>> rows = rows(statement);
      statement.close();
      return rows;
    } catch (SqlException e) { // After any other exception the instance takes no more calls.
      statement.close();
      throw e;
    }
  }

  private List<List<Object>> rows(Prepared statement) {
    List<List<Object>> rows = new ArrayList<>();
    int width = statement.columns().size();
    int code = statement.step();
    for (long space = MAX_BYTES; code == Connection.ROW; code = statement.step()) {
      rows.add(statement.row(width, limits, MAX_BYTES));
      space -= Limits.bytes(rows.get(rows.size() - 1));
      if (space < 0) {
        throw Inference.tooComplex();
      }
    }
    connection.check(code == Connection.DONE ? 0 : code);
    statement.reset();
    return rows;
  }

  void close() {
    probe.close();
  }
}
