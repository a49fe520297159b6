/** The bytes of the Redis protocol on a socket: commands are decoded, and replies gathered. */
package dev.troupe.raft.redis.resp;
