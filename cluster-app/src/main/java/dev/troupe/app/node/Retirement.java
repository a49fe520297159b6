package dev.troupe.app.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ops.ClusterView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;

/**
 * Asks each service of a leaving node whether the node may be switched off. Any node can ask,
 * whatever its own roles, and the leaving node may be dead. Nothing is kept here: the services'
 * journals say which nodes retire.
 */
final class Retirement {

  /** Asked before the services, whatever the node plays. */
  private static final String VOTES = "votes";

  /** The answers, in the order in which they were asked; none for a name that nobody knows. */
  record Progress(Map<String, Handover> services) {

    boolean mayLeave() {
      return services.values().stream().allMatch(it -> it.state() == Handover.State.DONE);
    }

    boolean has(Handover.State state) {
      return services.values().stream().anyMatch(it -> it.state() == state);
    }

    /** False if the votes hold everything up. */
    boolean hasBegun() {
      return services.keySet().stream().anyMatch(name -> !name.equals(VOTES));
    }

    String words() {
      return services.entrySet().stream()
          .filter(it -> it.getValue().state() != Handover.State.DONE)
          .map(it -> it.getKey() + ": " + it.getValue().words())
          .collect(Collectors.joining("; "));
    }

    ObjectNode json() {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      json.put("mayLeave", mayLeave()).put("known", !services.isEmpty());
      json.put("begun", hasBegun()).put("progress", words());
      ObjectNode each = json.putObject("services");
      services.forEach(
          (name, handover) ->
              each.putObject(name)
                  .put("state", handover.state().name().toLowerCase(Locale.ROOT))
                  .put("progress", handover.words()));
      return json;
    }

    private Progress with(String service, Handover handover) {
      Map<String, Handover> more = new LinkedHashMap<>(services);
      more.put(service, handover);
      return new Progress(more);
    }
  }

  private final NodeSettings settings;
  private final Optional<NodeContext> here;
  private final List<NodeService> services;

  Retirement(NodeContext here, List<NodeService> services) {
    this.settings = here.settings();
    this.here = Optional.of(here);
    this.services = services;
  }

  /** For a node without services. */
  Retirement(NodeSettings settings) {
    this.settings = settings;
    this.here = Optional.empty();
    this.services = List.of();
  }

  /**
   * Begins the retirement, or looks how far it is. The first service that waits or refuses spares
   * the later ones their work, and a refusal ends what the earlier ones have begun.
   */
  CompletionStage<Progress> advance(String node, ClusterView cluster) {
    if (!isKnown(node, cluster)) {
      return CompletableFuture.completedFuture(new Progress(Map.of()));
    }
    Handover votes = VoterHandover.of(node, playsStore(node), cluster);
    CompletionStage<Progress> all =
        CompletableFuture.completedFuture(new Progress(Map.of(VOTES, votes)));
    for (NodeService service : servicesOf(node, cluster)) {
      all = all.thenCompose(sofar -> next(sofar, service, node, cluster));
    }
    return all.thenCompose(
        progress ->
            progress.has(Handover.State.REFUSED) && progress.hasBegun()
                ? cancel(node, cluster).thenApply(failures -> progress)
                : CompletableFuture.completedFuture(progress));
  }

  private CompletionStage<Progress> next(
      Progress sofar, NodeService service, String node, ClusterView cluster) {
    if (sofar.has(Handover.State.WAITING) || sofar.has(Handover.State.REFUSED)) {
      return CompletableFuture.completedFuture(sofar);
    }
    return service
        .retire(here.orElseThrow(), node, cluster)
        .exceptionally(failure -> Handover.waiting(reason(failure)))
        .thenApply(handover -> sofar.with(service.name(), handover));
  }

  /**
   * Lets the node take data again.
   *
   * @return for each service that could not be told, its name and the reason
   */
  CompletionStage<List<String>> cancel(String node, ClusterView cluster) {
    CompletionStage<List<String>> all = CompletableFuture.completedFuture(new ArrayList<>());
    for (NodeService service : servicesOf(node, cluster)) {
      all =
          all.thenCompose(
              failures ->
                  service
                      .keep(here.orElseThrow(), node)
                      .handle(
                          (done, failure) -> {
                            if (failure != null) {
                              failures.add(service.name() + ": " + reason(failure));
                            }
                            return failures;
                          }));
    }
    return all;
  }

  /** The statuses have each member of the store's group, whether it answers or not. */
  private boolean isKnown(String node, ClusterView cluster) {
    return isDescribed(node)
        || cluster.nodes().stream().anyMatch(it -> it.place().name().equals(node));
  }

  private boolean isDescribed(String node) {
    return seen().containsKey(node)
        || settings.members().containsKey(node)
        || nonVoter(node).isPresent();
  }

  boolean playsStore(String node) {
    return nonVoter(node).isEmpty() && RoleVoters.plays(settings, seen(), node, StoreService.NAME);
  }

  /** The node without a vote that has this name, or had it until its removal. */
  Optional<NonVoterList.Entry> nonVoter(String node) {
    ClusterDirectory.Node running = seen().get(node);
    if (here.isEmpty()
        || settings.members().containsKey(node)
        || (running != null && running.votes())) {
      return Optional.empty();
    }
    ActorSystem<?> system = here.get().system();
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

  private Map<String, ClusterDirectory.Node> seen() {
    return here.isPresent() ? here.get().cluster().nodes() : Map.of();
  }

  private static String reason(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return String.valueOf(cause.getMessage());
  }
}
