/**
 * Redis Sentinel's discovery, by which a client that knows several nodes finds a living one. The
 * sentinels hold no election of their own: they name the leader that Raft has chosen. Each node
 * serves each command, so a late answer costs a client time, and never a write.
 */
package dev.troupe.raft.redis.sentinel;
