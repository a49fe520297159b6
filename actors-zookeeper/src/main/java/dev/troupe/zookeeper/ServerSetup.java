package dev.troupe.zookeeper;

import dev.troupe.net.NodeClock;
import dev.troupe.raft.GroupClient;
import java.util.function.IntSupplier;
import java.util.random.RandomGenerator;

/**
 * A server's surroundings, real or simulated.
 *
 * @param feed from the state machine of the same member
 * @param random draws the sessions' passwords
 * @param pieceBytes a longer write goes through the log in pieces of this length
 */
record ServerSetup(
    String member,
    ZooKeeperSettings settings,
    GroupClient group,
    Feed feed,
    NodeClock clock,
    RandomGenerator random,
    IntSupplier pieceBytes) {}
