/**
 * The replicated key-value store: a {@link dev.troupe.raft.StateMachine} with the types of Redis.
 * This package has the form of its commands in the log, and applies them. The packages below it
 * have its parts: {@code syntax}, {@code keyspace}, {@code value} and {@code command} for the
 * collections, {@code scripting}, {@code events}, {@code snapshot} and {@code dump}.
 *
 * <p>Reading order: {@link dev.troupe.raft.kv.KvCommand} (what stands in the log), {@link
 * dev.troupe.raft.kv.KvStateMachine} (where commands arrive), {@code Commands} and {@code Queries}
 * (what they do), {@code keyspace.Store} and {@code keyspace.SlotTable} (where the keys are),
 * {@code Scan} (why a full scan misses nothing), {@code Transaction} and {@code keyspace.Versions}
 * (EXEC, and how it knows what has changed), {@code snapshot.KvSnapshot} (what a capture writes),
 * {@link dev.troupe.raft.kv.KvSyntax} (from words to commands), {@code scripting.Scripts} (EVAL).
 *
 * <p>All of it is a function of the log. Time is log time: the stamps of the leader, handed in; a
 * key whose deadline has come is gone on each member at the same place of the log. The order of
 * SCAN and KEYS, and each byte of a snapshot, is a function of the keys alone.
 */
package dev.troupe.raft.kv;
