package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.place.Place;
import dev.troupe.app.place.RestoreMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One node as a client command sees it.
 *
 * @param place where it is
 * @param pid of its process, where known
 * @param status its own answer to GET /status; none if it did not answer
 */
public record NodeView(Place place, Optional<Long> pid, Optional<JsonNode> status) {

  /** What Pekko calls a member that is in no cluster: not yet, or not any more. */
  private static final Set<String> NOWHERE = Set.of("", "Removed");

  /** True if it answered within {@link StatusClient#LIMIT}. */
  public boolean reachable() {
    return status.isPresent();
  }

  /** Where it listens: by its own word, or else where nodes of its place do. */
  public int port(String name) {
    return status
        .map(json -> json.path("ports").get(name))
        .map(JsonNode::asInt)
        .orElseGet(() -> place.port(name));
  }

  /** The same for all ports, by name. */
  public ObjectNode portsJson() {
    ObjectNode all = place.portsJson();
    status.ifPresent(json -> json.path("ports").forEachEntry(all::set));
    return all;
  }

  /** Its folder on its own machine; "" if that is unknown. */
  String folder() {
    return place.remote().isPresent()
        ? status.map(json -> json.path("data").asText()).orElse("")
        : place.data().toString();
  }

  /** False if the node says that it has joined by seeds. */
  public boolean votes() {
    return status.map(json -> json.path("votes").asBoolean(true)).orElse(true);
  }

  /** True if the node says that it can serve its clients. */
  public boolean ready() {
    return status.map(json -> json.path("ready").asBoolean()).orElse(false);
  }

  /** What it lacks to be at work, for people: an answer, its place in the cluster, a leader. */
  public Optional<String> unready() {
    if (!reachable()) {
      return Optional.of("does not answer");
    }
    String self = status.get().at("/cluster/self").asText();
    if (!self.equals("Up")) {
      return Optional.of(
          NOWHERE.contains(self)
              ? "has not joined the cluster yet"
              : "is " + self + " in the cluster, not Up");
    }

    return problems().isEmpty()
        ? Optional.empty()
        : Optional.of("is not ready: " + String.join(", ", problems()));
  }

  /** How the services that it plays stand, by name, as it told. */
  public ObjectNode services() {
    ObjectNode services = JsonNodeFactory.instance.objectNode();
    status.ifPresent(json -> json.path("services").forEachEntry(services::set));
    return services;
  }

  /** Why services of this node cannot serve their clients, each with its name; none if all can. */
  public List<String> problems() {
    return services().properties().stream()
        .filter(service -> !service.getValue().path("ready").asBoolean())
        .map(service -> service.getKey() + ": " + service.getValue().path("problem").asText())
        .toList();
  }

  /** How far those of its services have come that are still loading their data. */
  public List<String> loading() {
    return services().properties().stream()
        .map(Map.Entry::getValue)
        .filter(service -> service.has("loading") && !service.path("ready").asBoolean())
        .map(service -> place.name() + ": " + service.path("problem").asText())
        .toList();
  }

  /** Whether one of its services tells of damage, though it may serve. */
  boolean isDegraded() {
    return services().valueStream().anyMatch(service -> service.has("damage"));
  }

  /** How its members of groups stand, as it told; none if it did not answer. */
  public List<JsonNode> groups() {
    List<JsonNode> groups = new ArrayList<>();
    status.ifPresent(json -> json.path("groups").forEach(groups::add));
    return groups;
  }

  /** The node's own member of a group, in an answer to {@code GET /status}. */
  public static Optional<JsonNode> member(JsonNode status, String group) {
    return status
        .path("groups")
        .valueStream()
        .filter(member -> member.path("group").asText().equals(group))
        .findFirst();
  }

  /** How far it knows the last restore to have come. */
  public RestoreMark restore() {
    return status.map(RestoreMark::in).orElse(RestoreMark.NONE);
  }

  /** Its build; unknown if it does not answer. */
  BuildInfo build() {
    return BuildInfo.ofJson(status.orElse(MissingNode.getInstance()).path("build"));
  }

  /** Its file systems; none if it does not answer. */
  JsonNode disks() {
    return status.map(json -> json.get("disks")).orElseGet(JsonNodeFactory.instance::arrayNode);
  }
}
