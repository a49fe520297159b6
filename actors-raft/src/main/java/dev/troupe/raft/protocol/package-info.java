/** The messages of members and clients (Figures 2 and 13). Begin at {@code RaftMessage}. */
package dev.troupe.raft.protocol;
