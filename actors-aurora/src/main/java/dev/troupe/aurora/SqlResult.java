package dev.troupe.aurora;

import java.util.List;

/**
 * What a statement has done.
 *
 * @param columns empty for a statement that returns no rows
 * @param rows their values are null, {@code Long}, {@code Double}, {@code String} or {@code byte[]}
 * @param changes the rows that this statement has inserted, updated or deleted
 * @param lastInsertRowid the session's {@code last_insert_rowid()} afterwards
 */
public record SqlResult(
    List<SqlColumn> columns, List<List<Object>> rows, long changes, long lastInsertRowid) {}
