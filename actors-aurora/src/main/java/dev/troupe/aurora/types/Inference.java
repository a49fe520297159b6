package dev.troupe.aurora.types;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Infers and caches the signatures of statements, for one version of the schema. */
public final class Inference {
  private static final int CACHED_STATEMENTS = 128;
  private static final int LONGEST_CACHED_TEXT = 8 << 10;

  /** The connection on which statements are compiled. */
  public interface Database {
    /** Compiles a statement. */
    SqlDescription describe(String sql);

    /** Runs a query. */
    List<List<Object>> rows(String sql, Object... arguments);
  }

  private final Database database;
  private final Schema schema;
  private final Map<String, Signature> cache = new LinkedHashMap<>(CACHED_STATEMENTS, 0.75f, true);

  /** Reads the schema as statements need it. */
  public Inference(Database database) {
    this.database = database;
    this.schema = new Schema(database);
  }

  /** The error for a statement whose analysis would take too much time or memory. */
  public static SqlException tooComplex() {
    return new SqlException(
        SqlException.Reason.TOO_LARGE,
        "the statement is too complex to infer the types of its parameters; split it");
  }

  /** Fails as the statement's compilation does. */
  public Signature signature(String sql) {
    if (sql.length() > LONGEST_CACHED_TEXT) {
      return infer(sql);
    }
    Signature signature = cache.computeIfAbsent(sql, this::infer);
    if (cache.size() > CACHED_STATEMENTS) {
      cache.remove(cache.keySet().iterator().next());
    }
    return signature;
  }

  private Signature infer(String sql) {
    SqlDescription description = database.describe(sql);
    List<SqlColumn> columns = description.columns();
    if (description.explain()) {
      return new Signature(columns, List.of(), columns.stream().map(Inference::ofExplain).toList());
    } else if (columns.isEmpty() && description.parameters().isEmpty()) {
      return Signature.UNKNOWN;
    }
    try {
      return analyze(new DataFlow(schema.explain(sql), schema::columns), description);
    } catch (SqlException e) {
      if (e.reason() == SqlException.Reason.TOO_LARGE && description.parameters().isEmpty()) {
        return Signature.of(columns); // The values of results still show their types.
      }
      throw e;
    }
  }

  private static SqlType ofExplain(SqlColumn column) {
    return column.name().matches("opcode|p4|comment|detail") ? SqlType.TEXT : SqlType.INTEGER;
  }

  private static Signature analyze(DataFlow flow, SqlDescription description) {
    List<Instruction> rows =
        flow.program.instructions.stream().filter(op -> op.is("ResultRow")).toList();
    List<Value> results =
        IntStream.range(0, description.columns().size())
            .mapToObj(i -> flow.anyOf(rows.stream().map(op -> flow.read(op, op.p1() + i)).toList()))
            .toList();
    int count = description.parameters().size();
    List<Signature.Parameter> parameters =
        count == 0 ? List.of() : new ParameterUses(flow).infer(count);
    flow.solve();
    return new Signature(
        description.columns(), parameters, results.stream().map(it -> it.type).toList());
  }
}
