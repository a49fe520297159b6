package dev.troupe.aurora.postgres;

import java.util.List;

/** What a client's statement means here. {@link Translation} finds it out. */
sealed interface Command {
  /** How a statement for SQLite stands to transactions. */
  enum Kind {
    QUERY,
    WRITE,
    /** It writes, but never within a transaction. */
    VACUUM,
    /** Such as most pragmas, for which no transaction is opened unasked. */
    OTHER
  }

  /**
   * Statements for SQLite, which take effect together.
   *
   * @param tag what CommandComplete calls them
   * @param parameters the highest number among them
   */
  record Sql(List<String> statements, Kind kind, String tag, int parameters) implements Command {}

  record Empty() implements Command {}

  /** {@code readOnly} is null where the client says nothing. */
  record Begin(String sql, Boolean readOnly) implements Command {}

  record Commit() implements Command {}

  record Rollback() implements Command {}

  record RollbackTo(String sql) implements Command {}

  /** A null value means the default, and a null name all variables. */
  record SetVariable(String name, String value, String tag) implements Command {}

  /** SET TRANSACTION; {@code readOnly} is null where the client says nothing. */
  record SetTransaction(Boolean readOnly) implements Command {}

  record Show(String name) implements Command {}

  /** A null name means all prepared statements. */
  record Deallocate(String name) implements Command {}

  /** COPY FROM STDIN; the names are as the client wrote them. */
  record Copy(String table, String columns, CopyRows.Format format) implements Command {}
}
