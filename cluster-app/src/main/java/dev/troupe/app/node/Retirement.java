package dev.troupe.app.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ops.ClusterView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Asks each service of a leaving node whether the node may be switched off. Any node can ask,
 * whatever its own roles, and the leaving node may be dead. Nothing is kept here: the services'
 * journals say which nodes retire.
 */
final class Retirement {

  /** The services' answers, in the order in which they were asked. */
  record Progress(Map<String, Handover> services) {

    boolean mayLeave() {
      return services.values().stream().allMatch(it -> it.state() == Handover.State.DONE);
    }

    boolean has(Handover.State state) {
      return services.values().stream().anyMatch(it -> it.state() == state);
    }

    /** False if the store held everything up, which is asked first and moves no data. */
    boolean hasBegun() {
      return services.keySet().stream().anyMatch(name -> !name.equals(StoreService.NAME));
    }

    String words() {
      return services.entrySet().stream()
          .filter(it -> it.getValue().state() != Handover.State.DONE)
          .map(it -> it.getKey() + ": " + it.getValue().words())
          .collect(Collectors.joining("; "));
    }

    ObjectNode json() {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      json.put("mayLeave", mayLeave()).put("begun", hasBegun()).put("progress", words());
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

  /** For a node without services. */
  static final Retirement NONE = new Retirement(null, List.of());

  private final NodeContext here;
  private final List<NodeService> services;

  Retirement(NodeContext here, List<NodeService> services) {
    this.here = here;
    this.services = services;
  }

  /**
   * Begins the retirement, or looks how far it is. The first service that waits or refuses spares
   * the later ones their work, and a refusal ends what the earlier ones have begun.
   */
  CompletionStage<Progress> advance(String node, ClusterView cluster) {
    CompletionStage<Progress> all = CompletableFuture.completedFuture(new Progress(Map.of()));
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
        .retire(here, node, cluster)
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
                      .keep(here, node)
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

  /** A dead voter whose roles nobody knows may have data of any service that the cluster has. */
  private List<NodeService> servicesOf(String node, ClusterView cluster) {
    if (services.isEmpty()) {
      return services;
    }
    Map<String, ClusterDirectory.Node> seen = here.cluster().nodes();
    NodeSettings settings = here.settings();
    boolean described = seen.containsKey(node) || settings.members().containsKey(node);
    if (!described && !cluster.away(ClusterView.STORE).contains(node)) {
      return List.of();
    }
    return services.stream()
        .filter(service -> RoleVoters.plays(settings, seen, node, service.name()))
        .filter(service -> described || isInTheCluster(service.name()))
        .toList();
  }

  private boolean isInTheCluster(String role) {
    return !here.cluster().playing(role).isEmpty()
        || here.settings().members().values().stream().anyMatch(it -> it.roles().contains(role));
  }

  private static String reason(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return String.valueOf(cause.getMessage());
  }
}
