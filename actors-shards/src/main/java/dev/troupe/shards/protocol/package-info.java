/** The groups' requests and answers. Begin at {@code ShardMessage}. */
package dev.troupe.shards.protocol;
