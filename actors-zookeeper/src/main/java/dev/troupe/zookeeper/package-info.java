/**
 * A coordination service after Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free coordination
 * for Internet-scale systems" (USENIX ATC 2010), with Raft in the place of Zab.
 *
 * <p>Begin with {@code protocol.Request} and {@code protocol.Response}, the client protocol. {@code
 * ZooKeeperServer} is the actor that clients talk to: it answers reads by {@code ReadRules}, and
 * turns writes into {@code ZooKeeperEvent}s for the log. {@code ZooKeeperMachine} applies those by
 * {@code WriteRules}, and hands each new version of the immutable {@code DataTree} to its member's
 * server.
 */
package dev.troupe.zookeeper;
