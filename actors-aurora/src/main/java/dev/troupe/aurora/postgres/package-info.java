/**
 * Version 3.0 of PostgreSQL's frontend/backend protocol in front of SQLite's dialect. Begin with
 * {@link dev.troupe.aurora.postgres.PostgresPort}. A {@code Connection} cuts bytes into messages
 * and gives them to {@code Startup}, and later to {@code Queries}. {@code Command} says what a
 * statement means, and {@code Transaction} runs it by PostgreSQL's rules for transactions.
 */
package dev.troupe.aurora.postgres;
