package dev.troupe.aurora.postgres;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import dev.troupe.aurora.types.TimeCollation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the types that a client is told for a statement's columns. They come from the signature.
 * Values count only where it has no type, or where SQLite has stored others against it.
 *
 * @param postgresTypes whether dates, times and UUIDs have their own types, rather than text
 */
record ResultTypes(Signature signature, Driver driver, boolean postgresTypes) {
  ColumnType declared(String declaration) {
    return of(new SqlColumn("", declaration), 0, List.of());
  }

  /** Before the statement has run. */
  ColumnType ahead(SqlColumn column, int index) {
    ColumnType type = ColumnType.of(type(column, index), postgresTypes);
    if (type == null) {
      return driver == Driver.POSTGRES_JS ? ColumnType.JSON : ColumnType.TEXT;
    }
    // JavaScript's drivers make the string "0" of an int8, which is true.
    return type(column, index) == SqlType.BIT && driver != Driver.PGJDBC ? ColumnType.INT4 : type;
  }

  /** With the first rows at hand. */
  ColumnType of(SqlColumn column, int index, List<List<Object>> rows) {
    SqlType inferred = type(column, index);
    boolean narrow =
        inferred == SqlType.BIT
            && (postgresTypes || driver == Driver.POSTGRES_JS || driver == Driver.NODE_PG);
    ColumnType type = narrow ? ColumnType.INT4 : ColumnType.of(inferred, postgresTypes);
    boolean open = type == null || type == ColumnType.BYTEA || inferred == SqlType.NUMBER;
    if (!open && type.holdsAll(rows, index)) {
      return type;
    } else if (rows.stream().allMatch(row -> row.get(index) == null)) {
      return type == null ? ColumnType.TEXT : type;
    }
    boolean json = driver == Driver.POSTGRES_JS && hasNumber(rows, index);
    return Stream.of(ColumnType.INT8, ColumnType.FLOAT8, json ? ColumnType.JSON : ColumnType.TEXT)
        .filter(it -> it.holdsAll(rows, index))
        .findFirst()
        .orElseGet(() -> withBlobs(type, index, rows));
  }

  /**
   * Text among blobs arrives as its bytes in a column of blobs. Elsewhere it does not {@link #fit}.
   */
  private ColumnType withBlobs(ColumnType expected, int index, List<List<Object>> rows) {
    boolean only =
        rows.stream().map(row -> row.get(index)).allMatch(it -> it == null || it instanceof byte[]);
    return only || (expected == ColumnType.BYTEA && driver != Driver.PSQL)
        ? ColumnType.BYTEA
        : ColumnType.TEXT;
  }

  /** Whether statement and schema leave the column's type to its values. */
  boolean isOpen(SqlColumn column, int index) {
    SqlType type = type(column, index);
    return type == SqlType.NUMBER || ColumnType.of(type, postgresTypes) == null;
  }

  private SqlType type(SqlColumn column, int index) {
    SqlType declared = SqlType.declared(column.declaredType());
    boolean current =
        index < signature.columns().size() && isSame(signature.columns().get(index), column);
    SqlType inferred = current ? signature.result(index) : SqlType.NONE;
    if (declared != SqlType.ANY) { // A UNION has the declaration of only one of its parts.
      return declared == SqlType.INTEGER && inferred == SqlType.REAL ? inferred : declared;
    }
    return inferred == SqlType.BOOLEAN && !postgresTypes ? SqlType.BIT : inferred;
  }

  /** An expression's name is its text, in which {@link Binding} may have replaced a parameter. */
  static boolean isSame(SqlColumn one, SqlColumn other) {
    return one.declaredType().equals(other.declaredType())
        && (one.name().equals(other.name())
            || one.name().contains("?")
            || one.name().contains(TimeCollation.PREFIX));
  }

  /** False for rows that the client would misread with the type that it has been told. */
  boolean fit(ColumnType told, SqlColumn column, List<List<Object>> rows, int index) {
    boolean onlyBlobs = told == ColumnType.BYTEA && isOpen(column, index);
    for (List<Object> row : rows) {
      Object value = row.get(index);
      if (value != null
          && (!fits(told, value)
              || (onlyBlobs && driver != Driver.PSQL && value instanceof String))) {
        return false;
      }
    }
    return true;
  }

  static boolean hasNumber(List<List<Object>> rows, int index) {
    for (List<Object> row : rows) {
      if (row.get(index) instanceof Number) {
        return true;
      }
    }
    return false;
  }

  /** JDBC's getLong and getString are right for a number that comes as text. */
  private boolean fits(ColumnType told, Object value) {
    boolean numberAsText = told == ColumnType.TEXT && value instanceof Number;
    return driver == Driver.PSQL
        || (told.holds(value) && !(numberAsText && (postgresTypes || driver != Driver.PGJDBC)));
  }
}
