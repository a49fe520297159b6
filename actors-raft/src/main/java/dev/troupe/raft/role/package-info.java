/**
 * The states of Figure 4 as behaviours. Begin at {@code RaftNode}, and then read {@code Follower},
 * {@code Candidate} and {@code Leader}.
 */
package dev.troupe.raft.role;
