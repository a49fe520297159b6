package dev.troupe.app.zk;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.routes.CommandUser;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import dev.troupe.app.zookeeper.ZooKeeperService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The nodes that play ZooKeeper: those that are ready, or all if none is. */
public final class ZkNodes {
  private final List<NodeView> nodes;

  public ZkNodes(KnownCluster cluster) {
    List<NodeView> answering =
        new StatusClient().ask(cluster.places()).stream().filter(NodeView::reachable).toList();
    if (answering.isEmpty()) {
      throw new CommandFailure(
          ExitCode.NOBODY,
          "no node of "
              + cluster.data()
              + " answers; start the nodes, or name another cluster with --data or --config");
    }
    List<NodeView> playing = answering.stream().filter(node -> service(node).isObject()).toList();
    if (playing.isEmpty()) {
      throw new CommandFailure(
          ExitCode.DEGRADED, "no node that answers has the role " + ZooKeeperService.NAME);
    }
    playing.forEach(node -> cluster.requireOpen(ZooKeeperService.NAME, node.restore()));
    List<NodeView> ready =
        playing.stream().filter(node -> service(node).path("ready").asBoolean()).toList();
    nodes = ready.isEmpty() ? playing : ready;
  }

  private static JsonNode service(NodeView node) {
    return node.services().path(ZooKeeperService.NAME);
  }

  /** The node whose HTTP port is asked. */
  public Place first() {
    return nodes.get(0).place();
  }

  /** With a user of the scheme digest, or with none. */
  public ZkConnection connect(ZkTransport transport, Optional<String> auth, Duration limit) {
    return connect(transport, new ZkLogin("--", auth, false), limit);
  }

  public ZkConnection connect(ZkTransport transport, ZkLogin login, Duration limit) {
    Optional<String> user = login.isAnonymous() ? CommandUser.of(first()) : Optional.empty();
    // A node's own user is unknown to the others.
    boolean ofNode = user.isPresent() && CommandUser.named(first().configFile()).isEmpty();
    String servers =
        nodes.stream()
            .limit(ofNode ? 1 : nodes.size())
            .map(ZkNodes::address)
            .collect(Collectors.joining(","));
    String problem = service(nodes.get(0)).path("problem").asText("");
    String why =
        problem.isEmpty() ? transport.doubt() : "; " + first().name() + " says: " + problem;
    return ZkConnection.open(
        servers,
        transport,
        user.isPresent() ? new ZkLogin("--", user, true) : login,
        limit,
        () ->
            new CommandFailure(
                ExitCode.DEGRADED,
                "no session at %s within %s s%s".formatted(servers, limit.toSeconds(), why)));
  }

  /** A port that listens at all addresses is reached on loopback. */
  private static String address(NodeView node) {
    int port = node.port("zookeeper");
    if (node.place().remote().isPresent()) {
      return Ports.inAddress(node.place().host()) + ":" + port;
    }
    return service(node)
        .path("address")
        .asText(Place.LOOPBACK + ":" + port)
        .replaceFirst("^(0\\.0\\.0\\.0|\\[::\\]):", Place.LOOPBACK + ":");
  }
}
