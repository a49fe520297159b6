package dev.troupe.app.node.settings;

import com.typesafe.config.Config;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ports that a node's settings leave open. Usually they follow the cluster's. But such a number
 * may be taken, or meant for another node of this machine that is yet to start: then it is any that
 * is free. The node's status tells which.
 */
public final class ChosenPort {

  private static final Logger LOG = LoggerFactory.getLogger(ChosenPort.class);

  private ChosenPort() {}

  /**
   * The settings with all ports of the node's roles: their own, or else chosen ones. Raft's own
   * lane and the ports for monitoring and administration may have been set to a usual number, and
   * keep it.
   */
  public static NodeSettings in(NodeSettings settings, Config config) {
    List<Integer> named =
        List.of(
            config.getInt("troupe.raft.lane.port"),
            AdminPortSetting.number(config, settings).orElse(0),
            MonitoringSettings.of(config, settings).map(MonitoringSettings::port).orElse(0));
    NodeSettings all = settings;
    for (DeclaredPort port : DeclaredPort.all()) {
      if (port.moves() && port.isFor(all.roles()) && !all.ports().containsKey(port)) {
        all = all.with(port, choose(port, all, named));
      }
    }
    return all;
  }

  private static int choose(DeclaredPort kind, NodeSettings settings, List<Integer> named) {
    int usual = kind.beside(settings.clusterPort());
    boolean well =
        !named.contains(usual)
            && !settings.ports().containsValue(usual)
            && !hasNeighbour(settings, usual)
            && usual <= 65_535
            && Ports.isFree(settings.bindHost(), usual)
            && (!kind.isOptional() || Ports.isFree(settings.clientHost(false), usual));
    int port = well ? usual : Ports.freeBase(1) + Place.PORTS_A_NODE;
    if (!well) {
      LOG.info("port {} may be somebody else's: the {} port is {}", usual, kind.name(), port);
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
