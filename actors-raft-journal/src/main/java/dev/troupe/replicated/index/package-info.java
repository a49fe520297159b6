/**
 * Indexes beside the replicated journal's events, for transactions: sorted rows, and feeds. An
 * {@link dev.troupe.replicated.index.Annex} changes them atomically with an actor's write.
 */
package dev.troupe.replicated.index;
