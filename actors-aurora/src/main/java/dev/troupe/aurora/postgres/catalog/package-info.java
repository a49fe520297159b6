/**
 * Answers the queries to PostgreSQL's catalogue with which psql and pgjdbc list tables and columns.
 * There are no catalogue tables: each query is known by its text, and replaced by one to SQLite's
 * schema. Start at {@link dev.troupe.aurora.postgres.catalog.CatalogQuery}.
 */
package dev.troupe.aurora.postgres.catalog;
