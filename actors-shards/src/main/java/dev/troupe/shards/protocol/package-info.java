/** What the groups are asked, and what they answer. Begin at {@code ShardMessage}. */
package dev.troupe.shards.protocol;
