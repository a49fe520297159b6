/** Persistent actors on the replicated journal, beside the same actors on the local one. */
package dev.troupe.bench.journal;
