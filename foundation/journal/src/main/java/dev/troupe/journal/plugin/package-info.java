/** Adapts a store to the plugin interfaces of Pekko Persistence. Begin at {@code StreamJournal}. */
package dev.troupe.journal.plugin;
