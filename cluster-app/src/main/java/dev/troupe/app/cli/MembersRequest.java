package dev.troupe.app.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.CommandFailure;
import dev.troupe.app.ExitCode;
import dev.troupe.app.client.MembersClient;
import dev.troupe.app.process.Waits;
import dev.troupe.app.routes.NodeRoutes;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.KnownCluster;
import dev.troupe.app.status.NodeView;
import dev.troupe.app.status.StatusClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Sends a request to {@code POST /members}, and repeats it while an election or a node's failure
 * spoils it. That is safe: each request names the outcome, so a second one changes nothing more.
 */
final class MembersRequest {
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final KnownCluster cluster;
  private final StatusClient statuses = new StatusClient();
  private final MembersClient members = new MembersClient();

  MembersRequest(KnownCluster cluster) {
    this.cluster = cluster;
  }

  /**
   * The answer, once the request has succeeded.
   *
   * @throws CommandFailure if it is refused, or the limit is over
   */
  JsonNode send(ObjectNode request, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    NodeView asked = best(statuses.ask(cluster.places()));
    Optional<CommandFailure> doubt = Optional.empty();
    while (true) {
      Duration left = Duration.ofNanos(Math.max(deadline - System.nanoTime(), PAUSE.toNanos()));
      MembersClient.Answer answer = members.send(asked.place(), request, left);
      if (answer.isDone()) {
        return answer.json();
      }
      CommandFailure failure = answer.failure();
      if (answer.isInDoubt()) {
        doubt = Optional.of(failure);
      }
      boolean again =
          Waits.pause(PAUSE)
              && deadline - System.nanoTime() > PAUSE.toNanos()
              && isWorthRepeating(request, answer, group(asked).orElseThrow());
      Optional<NodeView> next = again ? find(statuses.ask(cluster.places())) : Optional.empty();
      if (next.isEmpty()) {
        // Status 3 would promise that no change has begun.
        throw failure.exitCode() == ExitCode.DEGRADED ? doubt.orElse(failure) : failure;
      }
      asked = next.get();
    }
  }

  private boolean isWorthRepeating(
      ObjectNode request, MembersClient.Answer answer, JsonNode before) {
    boolean transfer = request.path("change").asText().equals("transfer");
    if (transfer && (answer.isRefused() || answer.isInDoubt())) {
      return canTakeOver(
          request.path("member").asText(), before, new ClusterView(statuses.ask(cluster)));
    }
    return answer.isInDoubt() || answer.isEarly();
  }

  /**
   * A transfer holds the clients' writes back, so it is not tried again for a voter that is away or
   * far behind.
   *
   * @param before the group, as the asked node saw it before the last attempt
   */
  static boolean canTakeOver(String target, JsonNode before, ClusterView now) {
    return now.nodes().stream()
        .filter(node -> node.place().name().equals(target))
        .flatMap(node -> group(node).stream())
        .anyMatch(
            own ->
                before.path("voters").has(target)
                    && own.path("commit").asLong() >= before.path("commit").asLong());
  }

  /** The node that leads, or else one that has heard of the latest term. */
  static NodeView best(List<NodeView> nodes) {
    return find(nodes).orElseThrow(() -> nobody(nodes));
  }

  private static Optional<NodeView> find(List<NodeView> nodes) {
    return nodes.stream()
        .filter(node -> group(node).isPresent())
        .max(
            Comparator.<NodeView>comparingLong(node -> group(node).get().path("term").asLong())
                .thenComparing(node -> group(node).get().path("role").asText().equals("leader")));
  }

  private static CommandFailure nobody(List<NodeView> nodes) {
    String asked =
        nodes.stream()
            .map(node -> node.place().name() + " at " + NodeRoutes.address(node.place()))
            .collect(Collectors.joining(", "));
    if (nodes.stream().anyMatch(node -> !node.votes())
        && nodes.stream().noneMatch(node -> node.reachable() && node.votes())) {
      return new CommandFailure(
          ExitCode.NOBODY, "no voter answers here; run this on a voter's machine: " + asked);
    }
    boolean answered = nodes.stream().anyMatch(NodeView::reachable);
    return new CommandFailure(
        ExitCode.NOBODY,
        (answered ? "no node that answers has a member of the store: " : "nobody answers: ")
            + asked);
  }

  static Optional<JsonNode> group(NodeView node) {
    return node.status().flatMap(status -> NodeView.member(status, ClusterView.STORE));
  }
}
