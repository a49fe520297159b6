/**
 * Takes a node's calls to the groups, and moves shards. Begin at {@code Router} and {@code
 * TwoPhaseCommit}.
 */
package dev.troupe.shards.router;
