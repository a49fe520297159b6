package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.place.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes of a cluster that a command did not know of: those added later, or on other machines.
 */
public final class OtherNodes {

  private OtherNodes() {}

  /** The addresses that a node knows: of the cluster's members, and of those of its groups. */
  static Stream<String> addresses(JsonNode status) {
    List<String> addresses = new ArrayList<>();
    status.at("/cluster/members").forEach(member -> addresses.add(member.path("address").asText()));
    status.path(ClusterView.NON_VOTERS).forEach(address -> addresses.add(address.asText()));
    for (JsonNode group : status.path("groups")) {
      ClusterView.KINDS.forEach(
          kind -> group.path(kind).forEach(address -> addresses.add(address.asText())));
    }
    return addresses.stream();
  }

  /** True if nodes that answered name one that was not asked. */
  public static boolean areNamed(List<NodeView> asked) {
    return !named(asked).isEmpty();
  }

  /** The addresses of those. */
  public static List<String> named(List<NodeView> asked) {
    Set<String> known = new TreeSet<>();
    for (NodeView node : asked) {
      known.add(address(node.place().host(), node.place().cluster()));
      node.status() // under which the others know it, if its own machine knows it otherwise
          .map(json -> address(json.path("host").asText(), node.place().cluster()))
          .ifPresent(known::add);
    }
    return asked.stream()
        .flatMap(node -> node.status().stream())
        .flatMap(OtherNodes::addresses)
        .filter(address -> !known.contains(address.substring(address.indexOf('@') + 1)))
        .distinct()
        .toList();
  }

  private static String address(String host, int port) {
    return Ports.inAddress(host) + ":" + port;
  }

  /**
   * The nodes that were asked, and behind them the others.
   *
   * @param all what one of them says of its cluster: {@code nodes}, each with its status, or with
   *     {@code reachable: false} and where it is
   */
  static List<NodeView> added(List<NodeView> asked, Optional<JsonNode> all) {
    Set<String> names = asked.stream().map(node -> node.place().name()).collect(Collectors.toSet());
    List<NodeView> nodes = new ArrayList<>(asked);
    for (JsonNode node :
        all.<Iterable<JsonNode>>map(json -> json.path("nodes")).orElse(List.of())) {
      if (!names.contains(node.path("name").asText())) {
        boolean answered = node.path("reachable").asBoolean(true);
        nodes.add(
            new NodeView(
                NodeFile.place(node),
                answered ? Optional.of(node.path("pid").asLong()) : Optional.empty(),
                answered ? Optional.of(node) : Optional.empty()));
      }
    }
    return nodes;
  }
}
