package dev.troupe.app.local;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.disk.Disk;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.Ports;
import dev.troupe.app.process.Waits;
import dev.troupe.app.routes.LocalHttp;
import dev.troupe.app.status.ClusterFile;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.LaterNodes;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.OtherNodes;
import dev.troupe.app.status.StatusClient;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Nodes of a cluster of {@code up} that somebody has started by hand on this machine, and added:
 * they are stopped and started with the others from then on.
 */
public final class HandStarted {

  /** For the quick question, which spares most commands the start of a {@link StatusClient}. */
  private static final Duration QUICK = Duration.ofSeconds(1);

  private HandStarted() {}

  /**
   * What the nodes of a folder know of others.
   *
   * @param here nodes that run on this machine
   * @param named the addresses of all nodes that the folder does not know, found or not
   * @param unanswered nodes run, but none has answered
   */
  public record Found(List<NodeView> here, List<URI> named, boolean unanswered) {
    /** There are no others. */
    public static final Found NONE = new Found(List.of(), List.of(), false);

    /** Those of the addresses on loopback whose port is taken now. */
    public List<URI> listening() {
      return named.stream()
          .filter(it -> Place.LOOPBACK.equals(it.getHost()) || "localhost".equals(it.getHost()))
          .filter(
              it ->
                  !Waits.until(
                      QUICK, QUICK.dividedBy(20), () -> Ports.isFree(it.getHost(), it.getPort())))
          .toList();
    }
  }

  /** Asks the running nodes of a folder for nodes that the folder does not know. */
  public static Found unknownTo(List<Place> places) {
    Optional<Place> running =
        places.stream().filter(place -> LocalCluster.process(place).isPresent()).findFirst();
    if (running.isEmpty() || knowsNoOthers(running.get(), places)) {
      return Found.NONE;
    }
    List<NodeView> all = new StatusClient().askWithOthers(places);
    List<NodeView> asked = all.subList(0, places.size());
    return new Found(
        all.stream().skip(places.size()).filter(HandStarted::isHere).toList(),
        OtherNodes.named(asked).stream().map(URI::create).toList(),
        asked.stream().noneMatch(NodeView::reachable));
  }

  private static boolean knowsNoOthers(Place place, List<Place> places) {
    Optional<JsonNode> status = LocalHttp.get(place.http(), "/status", QUICK);
    return status.filter(json -> json.path("ready").asBoolean()).isPresent()
        && !OtherNodes.areNamed(
            places.stream()
                .map(
                    it ->
                        new NodeView(
                            it, Optional.empty(), it.equals(place) ? status : Optional.empty()))
                .toList());
  }

  /** Writes into a cluster's folder who has come or gone, if it is a folder of {@code up}. */
  public static void remember(KnownCluster known, JsonNode change, ClusterView now) {
    Optional<ClusterFile> file = ClusterFile.read(known.data());
    String name = change.path("member").asText();
    if (file.isEmpty()) {
      return;
    }
    ClusterFile cluster = file.get();
    LaterNodes later = cluster.later();
    if (change.path("change").asText().equals("remove")) {
      boolean own = cluster.ownPlaces().stream().anyMatch(place -> place.name().equals(name));
      later = own ? later.remove(name) : later.without(name);
    } else if (change.path("change").asText().equals("keep") && cluster.isWorker(name)) {
      later = later.back(name);
    } else if (change.path("change").asText().equals("add")) {
      later =
          now.nodes().stream()
              .filter(node -> node.place().name().equals(name) && isHere(node))
              .findFirst()
              .map(node -> added(cluster, node))
              .orElse(later.back(name));
    }
    if (!later.equals(cluster.later())) {
      cluster.with(later).write();
    }
  }

  /** True if its own folder, as it is seen here, says that it is the process that has answered. */
  public static boolean isHere(NodeView node) {
    return node.reachable()
        && LocalCluster.process(node.place()).map(ProcessHandle::pid).equals(node.pid());
  }

  /**
   * What a folder remembers once a node is a member.
   *
   * @param node has answered, and is on this machine
   */
  public static LaterNodes added(ClusterFile cluster, NodeView node) {
    boolean first =
        cluster.firstPlaces().stream()
            .anyMatch(
                place ->
                    place.name().equals(node.place().name())
                        && Disk.isSame(place.data(), node.place().data()));
    return first ? cluster.later().back(node.place().name()) : cluster.later().add(node.place());
  }

  /**
   * True if the store's log names it, or it plays no store: so it belongs to the cluster for good.
   */
  public static boolean isMember(NodeView node) {
    return node.groups().isEmpty()
        || node.groups().stream()
            .anyMatch(
                group ->
                    group.path("voters").has(node.place().name())
                        || group.path("learners").has(node.place().name()));
  }
}
