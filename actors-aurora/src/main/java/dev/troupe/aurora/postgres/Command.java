package dev.troupe.aurora.postgres;

import dev.troupe.aurora.postgres.catalog.CatalogQuery;
import dev.troupe.aurora.postgres.wire.PgError;
import java.util.List;

/** What a client's statement means here. {@link Translation} finds it out. */
sealed interface Command {
  /** How a statement for SQLite stands to transactions. */
  enum Kind {
    QUERY,
    WRITE,
    /** It writes, but never within a transaction. */
    VACUUM,
    /** A pragma that can act only between transactions. */
    FOREIGN_KEYS_ON,
    FOREIGN_KEYS_OFF,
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

  /** A BEGIN that has failed in its syntax. It fails when it runs, as any other BEGIN does. */
  record MistakenBegin(PgError error) implements Command {}

  /** A statement that asks for what is so already. */
  record Done(String tag) implements Command {}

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

  record CloseAll() implements Command {}

  /** COPY of a table. The names have no quotes, and no columns means all that are not generated. */
  record Copy(String table, List<String> columns, boolean inward, CopyRows.Format format)
      implements Command {}

  record CopyQuery(String query, CopyRows.Format format) implements Command {}

  record Catalog(CatalogQuery query) implements Command {}
}
