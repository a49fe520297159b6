package dev.troupe.app.frangipani;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.status.NodeView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * What the removal of a node means for Petal, by the nodes' statuses.
 *
 * @param hasData some server has blocks
 * @param hasCopies the node is a replica of some partition
 * @param hasLastCopies some of these have no live replica on a node that stays
 * @param hasHeir a node that stays has a Petal server
 */
public record PetalRemoval(
    boolean hasData, boolean hasCopies, boolean hasLastCopies, boolean hasHeir) {
  /**
   * @param voters of the store's group, by name; a node of the store that is none was removed
   *     earlier
   */
  public static PetalRemoval of(String name, JsonNode voters, List<NodeView> nodes) {
    List<NodeView> servers = servers(nodes);
    List<String> staying =
        servers.stream()
            .filter(
                node ->
                    voters.has(node.place().name())
                        || !node.services().has("store")
                        || !node.votes())
            .map(node -> node.place().name())
            .filter(other -> !other.equals(name))
            .toList();
    List<List<String>> own =
        replicaSets(servers).stream().filter(set -> set.contains(name)).toList();
    return new PetalRemoval(
        servers.stream().anyMatch(node -> petal(node).path("usedBytes").asLong() > 0),
        !own.isEmpty(),
        own.stream().anyMatch(set -> Collections.disjoint(set, staying)),
        !staying.isEmpty());
  }

  private static List<List<String>> replicaSets(List<NodeView> servers) {
    List<List<String>> sets = new ArrayList<>();
    for (JsonNode set : latestMap(servers).path("replicaSets")) {
      sets.add(List.of(Json.MAPPER.convertValue(set, String[].class)));
    }
    return sets;
  }

  static List<NodeView> servers(List<NodeView> nodes) {
    return nodes.stream().filter(node -> petal(node).isObject()).toList();
  }

  static JsonNode latestMap(List<NodeView> servers) {
    return servers.stream()
        .map(PetalRemoval::petal)
        .max(Comparator.comparingLong(petal -> petal.path("epoch").asLong()))
        .orElse(Json.MAPPER.missingNode());
  }

  static JsonNode petal(NodeView node) {
    return node.services().path(FrangipaniService.NAME);
  }
}
