package dev.troupe.app.node.membership;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.NodeContext;
import dev.troupe.app.node.NodeService;
import dev.troupe.app.node.settings.NodeSettings;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.cluster.Directory;
import dev.troupe.cluster.voters.Handover;
import dev.troupe.cluster.voters.Handovers;
import dev.troupe.cluster.voters.Handovers.Progress;
import dev.troupe.shards.StoreNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/**
 * Asks each service of a leaving node whether the node may be switched off. Any node can ask,
 * whatever its own roles, and the leaving node may be dead. Nothing is kept here: the services'
 * journals say which nodes retire.
 */
public final class Retirement {

  private final NodeSettings settings;
  private final NodeContext here;
  private final List<NodeService> services;

  public Retirement(NodeContext here, List<NodeService> services) {
    this.settings = here.settings();
    this.here = here;
    this.services = services;
  }

  /** See {@link Handovers#advance}; no answers for a name that nobody knows. */
  CompletionStage<Progress> advance(String node, ClusterView cluster) {
    if (!isKnown(node, cluster)) {
      return CompletableFuture.completedFuture(new Progress(Map.of()));
    }
    return handovers(node, cluster).advance(VoterHandover.of(node, playsStore(node), cluster));
  }

  /** See {@link Handovers#cancel}. */
  CompletionStage<List<String>> cancel(String node, ClusterView cluster) {
    return handovers(node, cluster).cancel();
  }

  /** Done when a successor's services are ready, and the cluster's data have all their copies. */
  CompletionStage<Handover> refill(String node, ClusterView cluster) {
    Optional<NodeView> view =
        cluster.nodes().stream().filter(it -> it.place().name().equals(node)).findFirst();
    if (view.filter(it -> it.reachable() && it.problems().isEmpty()).isEmpty()) {
      String why = String.join(", ", view.map(NodeView::problems).orElse(List.of()));
      return CompletableFuture.completedFuture(Handover.waiting(node + " is not ready: " + why));
    }
    Map<String, NodeService> own = new LinkedHashMap<>();
    services.stream()
        .filter(service -> view.get().services().has(service.name()))
        .forEach(service -> own.put(service.name(), service));
    return new Handovers(
            List.copyOf(own.keySet()),
            name -> own.get(name).refill(here, node, cluster),
            name -> CompletableFuture.completedFuture(null))
        .advance(Handover.DONE)
        .thenApply(Progress::summary);
  }

  private Handovers handovers(String node, ClusterView cluster) {
    Map<String, NodeService> own = new LinkedHashMap<>();
    servicesOf(node, cluster).forEach(service -> own.put(service.name(), service));
    return new Handovers(
        List.copyOf(own.keySet()),
        name -> own.get(name).retire(here, node, cluster),
        name -> own.get(name).keep(here, node));
  }

  public static ObjectNode json(Progress progress) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("mayLeave", progress.mayLeave()).put("known", !progress.services().isEmpty());
    json.put("begun", progress.hasBegun()).put("progress", progress.words());
    ObjectNode each = json.putObject("services");
    progress
        .services()
        .forEach(
            (name, handover) ->
                each.putObject(name)
                    .put("state", handover.state().name().toLowerCase(Locale.ROOT))
                    .put("progress", handover.words()));
    return json;
  }

  /** The statuses have each member of the store's group, whether it answers or not. */
  private boolean isKnown(String node, ClusterView cluster) {
    return isDescribed(node)
        || cluster.formerVoters().contains(node)
        || cluster.nodes().stream().anyMatch(it -> it.place().name().equals(node));
  }

  private boolean isDescribed(String node) {
    return seen().containsKey(node)
        || settings.members().containsKey(node)
        || nonVoter(node).isPresent();
  }

  boolean playsStore(String node) {
    return nonVoter(node).isEmpty() && RoleVoters.plays(settings, seen(), node, StoreNode.ROLE);
  }

  /** The node without a vote that has this name, or had it until its removal. */
  Optional<NonVoterList.Entry> nonVoter(String node) {
    Directory.Node running = seen().get(node);
    if (settings.members().containsKey(node)
        || (running != null && !running.roles().contains(Directory.NO_VOTE))) {
      return Optional.empty();
    }
    ActorSystem<?> system = here.system();
    NonVoterList list = NonVoterList.of(system);
    return list.entry(node)
        .or(() -> Optional.ofNullable(list.current(Cluster.get(system).state()).get(node)));
  }

  /** A node whose roles are unknown here may have data of any service that the cluster has. */
  private List<NodeService> servicesOf(String node, ClusterView cluster) {
    Optional<NonVoterList.Entry> nonVoter = nonVoter(node);
    return services.stream()
        .filter(service -> nonVoter.map(it -> it.roles().contains(service.name())).orElse(true))
        .filter(service -> RoleVoters.plays(settings, seen(), node, service.name()))
        .filter(service -> isDescribed(node) || isInTheCluster(service.name(), cluster))
        .toList();
  }

  private boolean isInTheCluster(String role, ClusterView cluster) {
    return cluster.nodes().stream().anyMatch(it -> it.services().has(role))
        || settings.members().values().stream().anyMatch(it -> it.roles().contains(role));
  }

  private Map<String, Directory.Node> seen() {
    return here.cluster().nodes();
  }
}
