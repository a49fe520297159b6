/**
 * Lua 5.1 scripts as Redis 7 runs them, for a replicated state machine. The manual is
 * docs/reference/redis.md.
 *
 * <p>Reading order: {@link dev.troupe.raft.script.ScriptEngine}, {@code Budget}, {@code Script},
 * {@code Run}, {@code Frame}, then the libraries.
 *
 * <p>LuaJ compiles a script to bytecode, and this package executes it. LuaJ's own runtime cannot
 * serve replicas: it orders tables by identity hashes, keeps metatables in static fields, prints
 * doubles as floats, and has no place to count what a table or a concatenation allocates.
 *
 * <p>Logs hold scripts, not their effects. So everything that a script can observe is part of the
 * log's format: results, error texts, the limits, and the cost of each operation.
 */
package dev.troupe.raft.script;
