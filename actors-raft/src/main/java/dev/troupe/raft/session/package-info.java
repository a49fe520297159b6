/**
 * The replicated client sessions, which keep a repeated command from running twice (§8). Begin at
 * {@code SessionTable}.
 */
package dev.troupe.raft.session;
