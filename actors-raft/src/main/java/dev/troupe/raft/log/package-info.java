/**
 * The persistent state of Figure 2: entries, the log, and the events that change them. Begin at
 * {@code RaftState}.
 */
package dev.troupe.raft.log;
