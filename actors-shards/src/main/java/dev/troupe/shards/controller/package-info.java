/** The shard controller, which places shards and groups. Begin at {@code ShardController}. */
package dev.troupe.shards.controller;
