/**
 * The key-value store over several Raft groups: the shard controller and the sharded store of lab 4
 * of MIT's 6.824, with two-phase commit over the groups as in Corbett et al., "Spanner" (2012),
 * §2.1 and §4.2.1.
 *
 * <p>Read the package {@code protocol} first. {@code controller} and {@code group} have what the
 * groups replicate, and {@code router} the actors of a node.
 */
package dev.troupe.shards;
