package dev.troupe.aurora.postgres.wire;

import dev.troupe.aurora.SqlException;
import dev.troupe.aurora.expressions.ColumnTypes;
import dev.troupe.aurora.expressions.TypedSql;
import java.util.regex.Pattern;

/**
 * What a client gets as an ErrorResponse, with its SQLSTATE (Appendix A of PostgreSQL's manual).
 */
public final class PgError extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** As SQLite words it for a declared column. The trigger of an added primary key says it too. */
  public static final String IS_NULL = "NOT NULL constraint failed: ";

  /** SQLite has one code for all of these, so its message tells. */
  private static final String[][] BY_MESSAGE = {
    {TypedSql.REFUSED, "0A000"},
    {"division by zero", "22012"},
    {"numeric field overflow", "22003"},
    {"syntax error", "42601"},
    {"incomplete input", "42601"},
    {"unrecognized token", "42601"},
    {"no such table", "42P01"},
    {"no such view", "42P01"},
    {"no such column", "42703"},
    {"has no column named", "42703"},
    {"no such function", "42883"},
    {"no such index", "42704"},
    {"no such savepoint", "3B001"},
    {"already exists", "42P07"},
    {"duplicate column name", "42701"},
    {"ambiguous column name", "42702"},
    {"integer overflow", "22003"},
    {"malformed JSON", "22P02"},
  };

  private static final String DIALECT =
      "; the dialect here is SQLite's, without PostgreSQL's catalogue and functions, so send your own"
          + " SQL (sqlite_schema lists the tables), or connect an ORM to the Hrana port with its libSQL"
          + " driver";

  /** Names with which tools ask about a server. */
  private static final Pattern CATALOGUE =
      Pattern.compile(
          "(?i)\\b(pg_\\w|information_schema|current_(schema|user|role|catalog)|session_user)");

  public final String state;

  /** Whether the connection ends. */
  public final boolean fatal;

  /** The function in PostgreSQL's source by which drivers know the error; mostly empty. */
  public final String routine;

  public PgError(String state, String message) {
    this(state, message, false, "");
  }

  private PgError(String state, String message, boolean fatal, String routine) {
    super(message, null, false, false);
    this.state = state;
    this.fatal = fatal;
    this.routine = routine;
  }

  public static PgError fatal(String state, String message) {
    return new PgError(state, message, true, "");
  }

  public static PgError violation(String message) {
    return fatal("08P01", message);
  }

  public static PgError unsupported(String what) {
    return new PgError("0A000", what + " is not supported");
  }

  public static PgError syntax(String message) {
    return new PgError("42601", message);
  }

  /** On this one drivers prepare their statement anew. */
  public static PgError staleDescription(String why) {
    return new PgError(
        "0A000", "cached plan must not change result type: " + why, false, "RevalidateCachedQuery");
  }

  /** Adds what works instead, if the statement seems to be written for PostgreSQL itself. */
  public PgError withDialect(String sql) {
    boolean foreign =
        state.equals("42883") || (state.matches("42...|0A000") && CATALOGUE.matcher(sql).find());
    return foreign ? new PgError(state, getMessage() + DIALECT, fatal, routine) : this;
  }

  public static PgError of(SqlException failure) {
    String state =
        switch (failure.reason()) {
          case SQL, BAD_FILE -> ofSqlite(failure.code(), failure.getMessage());
          case REFUSED -> "0A000";
          case CANCELLED, TIME_LIMIT -> "57014";
          case TOO_LARGE -> "54000";
          case CONFLICT, TRANSACTION_LOST -> "40001";
          case UNAVAILABLE -> "57P03";
          // Not 40003: some frameworks repeat the transaction after every error of class 40.
          case UNKNOWN_OUTCOME -> "08007";
        };
    return new PgError(state, failure.getMessage());
  }

  private static String ofSqlite(int code, String message) {
    return switch (code & 0xff) {
      case 1 -> ofMessage(message);
      case 5, 6 -> "55P03"; // BUSY, LOCKED
      case 7 -> "53200"; // NOMEM
      case 8 -> "25006"; // READONLY
      case 11 -> "XX001"; // CORRUPT
      case 13 -> "53100"; // FULL
      case 18 -> "54000"; // TOOBIG
      case 19 -> ofConstraint(code >> 8, message);
      case 20 -> "42804"; // MISMATCH
      case 25 -> "42P02"; // RANGE
      default -> "XX000";
    };
  }

  private static String ofConstraint(int kind, String message) {
    return switch (kind) {
      case 1 -> ColumnTypes.state(message.replace("CHECK constraint failed: ", "")).orElse("23514");
      case 3 -> "23503"; // FOREIGNKEY
      case 5 -> "23502"; // NOTNULL
      case 6, 8, 10 -> "23505"; // PRIMARYKEY, UNIQUE, ROWID
      case 7 -> message.contains(IS_NULL) ? "23502" : "P0001"; // TRIGGER
      case 12 -> "42804"; // DATATYPE
      default -> "23000";
    };
  }

  private static String ofMessage(String message) {
    for (String[] known : BY_MESSAGE) {
      if (message.contains(known[0])) {
        return known[1];
      }
    }
    return "42000";
  }
}
