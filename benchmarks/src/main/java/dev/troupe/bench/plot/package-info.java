/** Draws the samples of {@code bench raft}. */
package dev.troupe.bench.plot;
