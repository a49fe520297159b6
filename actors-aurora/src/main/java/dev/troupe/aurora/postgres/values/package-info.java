/**
 * Converts between PostgreSQL's values and SQLite's. {@code Parameters} and {@code Reading} read
 * what a client sends, {@code ResultTypes} chooses the types of a result's columns, and {@code
 * ColumnType} writes their values.
 */
package dev.troupe.aurora.postgres.values;
