/**
 * The conditions of {@code --where}, which name the rows that {@code table delete} takes out and
 * the range that a run replaces. A {@link dev.troupe.mapreduce.where.Comparison} is one of them as
 * the user has written it, and {@link dev.troupe.mapreduce.where.Conditions} tests values.
 */
package dev.troupe.mapreduce.where;
