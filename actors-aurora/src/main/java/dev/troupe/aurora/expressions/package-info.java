/**
 * Holds expressions over dates, times and numerics to PostgreSQL's answers. The three readers give
 * each expression of a statement its type, and {@code Operations} lists all that may be done with
 * such an operand. {@code ColumnTypes} lists the types of new columns. Begin at {@link
 * dev.troupe.aurora.expressions.TypedSql}. A new operation also needs a line in the tests' grammar
 * {@code typed.sql}, which runs beside PostgreSQL.
 */
package dev.troupe.aurora.expressions;
