/**
 * What a member and its children are given: network, clock, disk and limits. Begin at {@code
 * RaftSetup}.
 */
package dev.troupe.raft.setup;
