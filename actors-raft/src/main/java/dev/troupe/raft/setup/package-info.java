/**
 * The surroundings of a member and its children: network, clock, disk and limits. Begin at {@code
 * RaftSetup}.
 */
package dev.troupe.raft.setup;
