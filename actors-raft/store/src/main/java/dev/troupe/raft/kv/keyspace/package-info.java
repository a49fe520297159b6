/** The keys of one member, with their values, deadlines and versions, and the cached scripts. */
package dev.troupe.raft.kv.keyspace;
