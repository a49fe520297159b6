package dev.troupe.aurora;

import java.util.List;

/**
 * What a statement takes and returns.
 *
 * @param parameters their names in SQLite's numbering, such as {@code :a} or {@code ?2}; empty for
 *     a bare {@code ?}
 * @param columns empty for a statement that returns no rows
 * @param readOnly whether it changes nothing in the database
 * @param explain whether it begins with {@code EXPLAIN}
 */
public record SqlDescription(
    List<String> parameters, List<SqlColumn> columns, boolean readOnly, boolean explain) {}
