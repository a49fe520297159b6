/** What members and clients say to each other (Figures 2 and 13). Begin at {@code RaftMessage}. */
package dev.troupe.raft.protocol;
