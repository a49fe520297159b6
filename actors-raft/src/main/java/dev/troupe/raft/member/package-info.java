/**
 * The parts of a member that all its roles use: its storage, its timers and its identity. Begin at
 * {@code Member}.
 */
package dev.troupe.raft.member;
