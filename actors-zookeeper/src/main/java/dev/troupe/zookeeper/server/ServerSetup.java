package dev.troupe.zookeeper.server;

import dev.troupe.net.NodeClock;
import dev.troupe.raft.GroupClient;
import dev.troupe.zookeeper.ZooKeeperSettings;
import dev.troupe.zookeeper.protocol.ZooKeeperEvent;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * A server's surroundings, real or simulated.
 *
 * @param feed from the state machine of the same member
 * @param random draws the sessions' passwords
 * @param pieceBytes a longer write goes through the log in pieces of this length
 * @param lacksRoom whether the members' disks allow the tree no growth
 */
public record ServerSetup(
    String member,
    ZooKeeperSettings settings,
    GroupClient group,
    Feed feed,
    NodeClock clock,
    RandomGenerator random,
    int pieceBytes,
    BooleanSupplier lacksRoom) {

  /** Each write carries its limits, so that all members judge it alike. */
  ZooKeeperEvent.Limits limits() {
    ZooKeeperEvent.Limits usual = settings.limits();
    return lacksRoom.getAsBoolean()
        ? new ZooKeeperEvent.Limits(0, usual.containerGrace(), usual.containerUnused())
        : usual;
  }
}
