/**
 * The paper's decisions, as pure functions. Begin at {@code ElectionRules} and {@code
 * ReplicationRules}.
 */
package dev.troupe.raft.rules;
