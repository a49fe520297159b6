/** Published messages, keyspace events and hints for blocked clients, which all nodes read. */
package dev.troupe.raft.kv.events;
