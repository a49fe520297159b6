/**
 * The store of one data folder, with its group commit. Begin at {@code EventStore} and {@code
 * Committer}.
 */
package dev.troupe.journal.store;
