/** A member's server, with its connections and watches (§4). Begin at {@code ZooKeeperServer}. */
package dev.troupe.zookeeper.server;
