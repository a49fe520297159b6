/**
 * The collections of the store: lists, hashes, sets, sorted sets and streams.
 *
 * <p>They are immutable, like the bytes of a string. A change makes a new value that shares all but
 * one path of a {@code Tree} with the old one. So snapshots, backups, COPY, trial runs and undone
 * scripts cost nothing for a collection's size.
 */
package dev.troupe.raft.kv.value;
