/** Runs EVAL on the store, with the commands that a script calls. The interpreter is apart. */
package dev.troupe.raft.kv.scripting;
