package dev.troupe.app.node;

import dev.troupe.app.ops.NodePort;
import dev.troupe.app.ops.Place;
import dev.troupe.app.ops.Ports;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports that a node's settings leave open. Usually they follow the cluster's. But such a number
 * may be taken, or meant for another node of this machine that is yet to start: then it is any that
 * is free. The node's status tells which.
 */
final class ChosenPort {

  private static final Logger LOG = LoggerFactory.getLogger(ChosenPort.class);

  private ChosenPort() {}

  /**
   * The settings with all ports of the node's roles: their own, or else chosen ones.
   *
   * @param raftLane the port of Raft's own lane, which may have been set to the one behind the
   *     cluster's; 0 if it is any
   */
  static NodeSettings in(NodeSettings settings, int raftLane) {
    NodeSettings all = settings;
    for (NodePort port : NodePort.values()) {
      if (port.moves() && port.isFor(all.roles()) && !all.ports().containsKey(port)) {
        all = all.with(port, choose(port, all, raftLane));
      }
    }
    return all;
  }

  private static int choose(NodePort kind, NodeSettings settings, int raftLane) {
    int usual = kind.beside(settings.clusterPort());
    boolean well =
        usual != raftLane
            && !settings.ports().containsValue(usual)
            && !hasNeighbour(settings, usual)
            && usual <= 65_535
            && Ports.isFree(settings.bindHost(), usual)
            && (!kind.isOptional() || Ports.isFree(settings.clientHost(false), usual));
    int port = well ? usual : Ports.freeBase(1) + Place.PORTS_A_NODE;
    if (!well) {
      LOG.info("port {} may be somebody else's: the {} port is {}", usual, kind.key(), port);
    }
    return port;
  }

  /** True if another node of this machine has ports that lie close to ours, or has this one. */
  private static boolean hasNeighbour(NodeSettings settings, int port) {
    Member self = settings.self();
    return settings.members().values().stream()
        .filter(member -> !member.name().equals(self.name()) && member.host().equals(self.host()))
        .anyMatch(
            member ->
                member.redisPort() == port
                    || Math.abs(member.clusterPort() - self.clusterPort()) < Place.PORTS_A_NODE);
  }
}
