/** Transfers across the store's groups, beside PostgreSQL's own two-phase commit. */
package dev.troupe.bench.tx;
