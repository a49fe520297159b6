package dev.troupe.aurora.postgres.values;

import dev.troupe.aurora.SqlColumn;
import dev.troupe.aurora.postgres.values.TypeSettings.Style;
import dev.troupe.aurora.types.Signature;
import dev.troupe.aurora.types.SqlType;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses the types that a client is told for a statement's columns. They come from the signature.
 * Values count only where it has no type, or where SQLite has stored others against it.
 */
public record ResultTypes(Signature signature, TypeSettings settings) {
  public ColumnType declared(String declaration) {
    return of(new SqlColumn("", declaration), 0, List.of(), false);
  }

  /**
   * Before the statement has run.
   *
   * @param unbound whether the client asks before it has even sent the arguments
   */
  public ColumnType ahead(SqlColumn column, int index, boolean unbound) {
    ColumnType type = announced(column, index, unbound);
    if (type == null) {
      return is(Style.JSON) ? ColumnType.JSON : ColumnType.TEXT;
    }
    return type;
  }

  /** JavaScript's drivers make the string "0" of an int8, which is true. So a bit is an int4. */
  private ColumnType announced(SqlColumn column, int index, boolean unbound) {
    SqlType type = type(column, index);
    boolean scans =
        unbound && (is(Style.PLAIN) || (is(Style.STRICT) && settings.sendsDates(false)));
    if (scans && SqlType.isWide(column.declaredType())) {
      return ColumnType.NUMERIC;
    } else if (type == SqlType.BIT && (!is(Style.JDBC) || settings.postgresTypes())) {
      return ColumnType.INT4;
    }
    boolean asDate = type.isTemporal() && type != SqlType.TIME && settings.sendsDates(scans);
    return ColumnType.of(type, asDate || settings.postgresTypes());
  }

  private boolean is(Style style) {
    return settings.style() == style;
  }

  /** With the first rows at hand. */
  public ColumnType of(SqlColumn column, int index, List<List<Object>> rows, boolean askedAhead) {
    SqlType inferred = type(column, index);
    ColumnType type = announced(column, index, askedAhead);
    boolean open = type == null || type == ColumnType.BYTEA || inferred == SqlType.NUMBER;
    if (!open && type.holdsAll(rows, index)) {
      return type;
    } else if (rows.stream().allMatch(row -> row.get(index) == null)) {
      return type == null ? ColumnType.TEXT : type;
    }
    boolean json = is(Style.JSON) && hasNumber(rows, index);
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
    return only || (expected == ColumnType.BYTEA && !is(Style.PRINTED))
        ? ColumnType.BYTEA
        : ColumnType.TEXT;
  }

  public boolean lacksSignature(List<SqlColumn> columns) {
    return signature.columns().isEmpty()
        && !is(Style.PRINTED)
        && columns.stream().anyMatch(it -> it.declaredType().isEmpty());
  }

  /** Whether statement and schema leave the column's type to its values. */
  public boolean isOpen(SqlColumn column, int index) {
    SqlType type = type(column, index);
    return type == SqlType.NUMBER || ColumnType.of(type, settings.postgresTypes()) == null;
  }

  private SqlType type(SqlColumn column, int index) {
    SqlType declared = SqlType.declared(column.declaredType());
    boolean current =
        index < signature.columns().size() && isSame(signature.columns().get(index), column);
    SqlType inferred = current ? signature.result(index) : SqlType.NONE;
    if (declared != SqlType.ANY) { // A UNION has the declaration of only one of its parts.
      return declared == SqlType.INTEGER && inferred == SqlType.REAL ? inferred : declared;
    }
    return inferred == SqlType.BOOLEAN && !settings.postgresTypes() ? SqlType.BIT : inferred;
  }

  /** An expression's name is its text, in which {@code Binding} may have replaced a parameter. */
  public static boolean isSame(SqlColumn one, SqlColumn other) {
    return one.declaredType().equals(other.declaredType())
        && (one.name().equals(other.name())
            || (one.declaredType().isEmpty() && !one.name().matches("\\w*")));
  }

  /** False for rows that the client would misread with the type that it has been told. */
  public boolean fit(
      ColumnType told, SqlColumn column, List<List<Object>> rows, int index, boolean learnt) {
    boolean onlyBlobs = told == ColumnType.BYTEA && isOpen(column, index);
    for (List<Object> row : rows) {
      Object value = row.get(index);
      if (value != null
          && (!fits(told, value, learnt)
              || (onlyBlobs && !is(Style.PRINTED) && value instanceof String))) {
        return false;
      }
    }
    return true;
  }

  public static boolean hasNumber(List<List<Object>> rows, int index) {
    for (List<Object> row : rows) {
      if (row.get(index) instanceof Number) {
        return true;
      }
    }
    return false;
  }

  /** A client that asks for types before the run, and JDBC's getLong, read a number from text. */
  private boolean fits(ColumnType told, Object value, boolean learnt) {
    boolean numberAsText = told == ColumnType.TEXT && value instanceof Number;
    boolean asked = (is(Style.PLAIN) || is(Style.STRICT)) && !learnt;
    boolean readsIt = !settings.postgresTypes() && (is(Style.JDBC) || asked);
    return is(Style.PRINTED) || (told.holds(value) && (readsIt || !numberAsText));
  }
}
