/** The replicated database of tree and sessions (§4.3). Begin at {@code ZooKeeperMachine}. */
package dev.troupe.zookeeper.machine;
