/** Turns the words of a command on strings, keys or scripts into its form in the log. */
package dev.troupe.raft.kv.syntax;
