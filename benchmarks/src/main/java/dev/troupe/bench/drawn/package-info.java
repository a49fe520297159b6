/**
 * Tables and works that are drawn from a seed, so that no engine can be tuned to them. A work is
 * only text: Troupe's command and source, and the peers' SQL. Begin with {@link
 * dev.troupe.bench.drawn.Draw}.
 */
package dev.troupe.bench.drawn;
