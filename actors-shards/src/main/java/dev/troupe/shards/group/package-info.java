/**
 * The state machine of one group, with its part in two-phase commit. Begin at {@code ShardMachine}.
 */
package dev.troupe.shards.group;
