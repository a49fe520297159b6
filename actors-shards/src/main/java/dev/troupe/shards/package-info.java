/**
 * The key-value store over several Raft groups: the shard controller and the sharded store of lab 4
 * of MIT's 6.824, with two-phase commit over the groups as in Corbett et al., "Spanner" (2012),
 * §2.1 and §4.2.1.
 *
 * <p>Read {@code ShardMessage} first. {@code ShardController} and {@code ShardMachine} are what the
 * groups replicate; {@code Router}, {@code Mover} and {@code Resolver} are the actors of a node.
 */
package dev.troupe.shards;
