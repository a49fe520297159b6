package dev.troupe.aurora.types;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlDescription;
import dev.troupe.aurora.SqlResult;
import dev.troupe.aurora.SqlSession;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;

/** The types of a statement's parameters and results. Either list may end early. */
@InternalApi
public record Signature(
    List<SqlColumn> columns, List<Parameter> parameters, List<SqlType> results) {

  /** The signature of a statement about which nothing is known. */
  public static final Signature UNKNOWN = of(List.of());

  /**
   * A parameter's type.
   *
   * @param lookup a query for the stored value that equals it, with the statement's parameters;
   *     empty unless the statement seeks it in a column, or stores it as a unique key
   * @param meetsUtc whether it is compared with a column whose default is the time in UTC
   * @param divides whether it is an operand of a division
   */
  @InternalApi
  public record Parameter(SqlType type, String lookup, boolean meetsUtc, boolean divides) {}

  /** A session that infers types. */
  @InternalApi
  public interface Source {
    /** Compiles a statement without running it. */
    CompletionStage<Signature> signature(String sql);
  }

  /** The signature that has no more than the columns' declarations. */
  public static Signature of(List<SqlColumn> columns) {
    return new Signature(columns, List.of(), List.of());
  }

  /** Asks a session for as much as it can tell. */
  public static CompletionStage<Signature> of(SqlSession session, String sql) {
    return session instanceof Source source
        ? source.signature(sql)
        : session.describe(sql).thenApply(it -> of(it.columns()));
  }

  /** Counts from 0. */
  public Parameter parameter(int index) {
    return index < parameters.size()
        ? parameters.get(index)
        : new Parameter(SqlType.NONE, "", false, false);
  }

  /** Counts from 0. */
  public SqlType result(int index) {
    return index < results.size() ? results.get(index) : SqlType.NONE;
  }

  /** The form in which it travels between nodes. */
  public List<SqlResult> encode() {
    return List.of(
        table(columns, results.stream().map(it -> List.of(it.name()))),
        table(List.of(), parameters.stream().map(Signature::row)));
  }

  private static SqlResult table(List<SqlColumn> columns, Stream<List<Object>> rows) {
    return new SqlResult(columns, rows.toList(), 0, 0);
  }

  /** Reads a node's answer. An older node sends only a description. */
  public static Signature decode(List<SqlResult> tables, SqlDescription description) {
    if (tables.isEmpty()) {
      return of(description.columns());
    }
    return new Signature(
        tables.get(0).columns(),
        tables.get(1).rows().stream().map(Signature::parameterOf).toList(),
        tables.get(0).rows().stream().map(Signature::type).toList());
  }

  private static List<Object> row(Parameter it) {
    return List.of(it.type().name(), it.lookup(), it.meetsUtc() ? 1L : 0L, it.divides() ? 1L : 0L);
  }

  private static Parameter parameterOf(List<Object> row) {
    return new Parameter(type(row), "" + row.get(1), row.get(2).equals(1L), row.get(3).equals(1L));
  }

  private static SqlType type(List<Object> row) {
    return SqlType.valueOf((String) row.get(0));
  }
}
