/**
 * Tables: their columns, and how their values become a user's records and back.
 *
 * <p>All formats give and take <em>plain values</em>: null for a missing value, the class that
 * {@link dev.troupe.mapreduce.task.table.Column.Kind} names for a scalar, a {@code List} for a
 * list, and a {@code Map} for a map or a nested record.
 */
package dev.troupe.mapreduce.task.table;
