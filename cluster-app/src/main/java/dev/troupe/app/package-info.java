/**
 * The runnable node and its command line.
 *
 * <p>Read in this order: {@link dev.troupe.app.Main} (the commands), {@code cli} (those for a whole
 * cluster; each system has its own in a {@code cli} beside its service), {@code ops} (folders,
 * processes and ports of a cluster on this machine, and the clients of its routes), {@code node}
 * (what runs inside a node's JVM), {@code kv} (the client of the store), {@code demo}.
 */
package dev.troupe.app;
