package dev.troupe.app.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.Config;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.disk.ConfigFiles;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.RemoteAccess;
import dev.troupe.app.place.RestoreMark;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.net.Address;
import dev.troupe.net.LaneSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Where a command finds the nodes of a cluster that play a service, and how it may speak with them.
 */
public final class LaneNodes {

  private static final Duration LIMIT = Duration.ofSeconds(3);

  private LaneNodes() {}

  /**
   * The nodes; the first one has answered. One answer is enough, as any node knows where the master
   * is: that is quicker than to wait for all of them.
   *
   * @throws CommandFailure if no node answers, or none that does has the role
   */
  public static List<Address> of(KnownCluster cluster, String role, String actor) {
    List<Address> found = new ArrayList<>();
    boolean answered = false;
    for (Place place : cluster.places()) {
      int port = place.port("data");
      if (found.isEmpty()) {
        Optional<JsonNode> status = ask(place);
        answered |= status.isPresent();
        if (status.filter(node -> node.path("services").has(role)).isEmpty()) {
          continue;
        }
        cluster.requireOpen(role, RestoreMark.in(status.get()));
        port = status.get().path("ports").path("data").asInt(port);
      }
      found.add(new Address(place.name(), place.host(), port, actor));
    }
    if (!answered) {
      throw cluster.nobodyAnswers();
    }
    if (found.isEmpty()) {
      throw CommandFailure.failed(
          "no node that answers has the role "
              + role
              + "; add it to troupe.node.roles, and restart the nodes");
    }
    return found;
  }

  private static Optional<JsonNode> ask(Place place) {
    return NodeRoutes.get(place, "/status", LIMIT)
        .filter(node -> node.path("name").asText().equals(place.name()));
  }

  /** The files with which nodes prove who they are, if they do. */
  public static Optional<LaneSettings.Tls> tls(KnownCluster cluster) {
    if (cluster.remote().isPresent()) {
      return cluster.remote().flatMap(RemoteAccess::files);
    }

    Config node = ConfigFiles.parseIfThere(cluster.places().get(0).configFile()).resolve();
    String path = "troupe.node.tls.";
    if (ConfigFiles.text(node, path + "certificate").isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new LaneSettings.Tls(
            Path.of(node.getString(path + "certificate")),
            Path.of(node.getString(path + "key")),
            Path.of(node.getString(path + "ca"))));
  }
}
