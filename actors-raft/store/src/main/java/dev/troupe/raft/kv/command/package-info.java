/**
 * The commands on collections, PUBLISH and BITFIELD. Each is declared once, in the class of its
 * type, with its arity, flags, keys and action; {@link
 * dev.troupe.raft.kv.command.CollectionCommands} lists them.
 *
 * <p>Such a command stands in the log as its words. So a change of an action changes what a log
 * means, and needs a new {@link dev.troupe.raft.kv.migration.Revision}.
 */
package dev.troupe.raft.kv.command;
