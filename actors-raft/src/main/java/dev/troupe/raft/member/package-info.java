/**
 * What a member has in every role: its storage, its timers and its identity. Begin at {@code
 * Member}.
 */
package dev.troupe.raft.member;
