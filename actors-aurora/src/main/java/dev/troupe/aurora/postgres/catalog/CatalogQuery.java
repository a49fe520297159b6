package dev.troupe.aurora.postgres.catalog;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.SqlResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A query to SQLite's schema that replaces one to PostgreSQL's catalogue. */
public final class CatalogQuery {
  /** The known queries have less than half of this length. */
  private static final int LONGEST = 8 << 10;

  /** postgres.js 3 and 4 ask for the types of arrays, of which there are none. */
  private static final Pattern ARRAY_TYPES =
      Pattern.compile(
          "select (b\\.oid, b\\.typarray\\s+from pg_catalog|oid::int, typelem::int as element,)");

  /**
   * The connection that asks.
   *
   * @param typeOid gives the type in which it gets the values of a column with this declaration
   */
  public record Client(String user, String database, ToIntFunction<String> typeOid) {}

  private final List<SqlColumn> columns;
  private final String sql;
  private int parameters;
  private BiFunction<List<Object>, Client, Stream<List<Object>>> rows =
      (row, client) -> Stream.of(row);
  private Comparator<List<Object>> order = Comparator.comparingInt(row -> 0);

  /**
   * @param columns their names between spaces, each with {@code :TYPE} unless it is text
   */
  CatalogQuery(String columns, String sql) {
    this.columns =
        Stream.of(columns.split(" ", -1))
            .map(it -> (it + ":TEXT").split(":", -1))
            .map(it -> new SqlColumn(it[0], it[1]))
            .toList();
    this.sql = sql;
  }

  /** Empty unless the statement is one of the known queries. */
  public static Optional<CatalogQuery> of(String statement) {
    if (statement.equalsIgnoreCase("select current_catalog")) {
      return Optional.of(
          new CatalogQuery("current_catalog", "SELECT 1")
              .each((row, client) -> row(client.database())));
    } else if (statement.equalsIgnoreCase("select pg_advisory_unlock_all()")) {
      // From asyncpg's pool. Nobody can have taken such a lock.
      return Optional.of(new CatalogQuery("pg_advisory_unlock_all", "SELECT NULL"));
    } else if (ARRAY_TYPES.matcher(statement).lookingAt()) {
      return Optional.of(new CatalogQuery("oid:INT", "SELECT 1 WHERE 0"));
    } else if (statement.length() > LONGEST || !statement.contains("pg_catalog.")) {
      return Optional.empty();
    }
    return Listings.of(statement).or(() -> TableDetails.of(statement));
  }

  CatalogQuery taking(int count) {
    parameters = count;
    return this;
  }

  /** Makes one row of the answer of each of SQLite's. */
  CatalogQuery each(BiFunction<List<Object>, Client, List<Object>> one) {
    return expanding(one.andThen(Stream::of));
  }

  CatalogQuery expanding(BiFunction<List<Object>, Client, Stream<List<Object>>> several) {
    rows = several;
    return this;
  }

  CatalogQuery sorted(Comparator<List<Object>> wanted) {
    order = wanted;
    return this;
  }

  static List<Object> row(Object... values) {
    return Arrays.asList(values);
  }

  static List<Object> with(List<Object> row, int column, Object value) {
    List<Object> changed = new ArrayList<>(row);
    changed.set(column, value);
    return changed;
  }

  /** The statement for SQLite, which takes the client's arguments. */
  public String sql() {
    return sql;
  }

  /** How many arguments it takes. All are texts. */
  public int parameters() {
    return parameters;
  }

  /** The columns of the answer. */
  public List<SqlColumn> columns() {
    return columns;
  }

  /** Turns the result of {@link #sql} into the one that the client expects. */
  public SqlResult answer(SqlResult result, Client client) {
    return new SqlResult(
        columns,
        result.rows().stream().flatMap(row -> rows.apply(row, client)).sorted(order).toList(),
        0,
        0);
  }
}
