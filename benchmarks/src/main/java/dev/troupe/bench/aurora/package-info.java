/** The SQL database beside PostgreSQL with two standbys, both under pgbench. */
package dev.troupe.bench.aurora;
