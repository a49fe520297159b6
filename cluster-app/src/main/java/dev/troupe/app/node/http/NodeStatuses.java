package dev.troupe.app.node.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.NodeStatus;
import dev.troupe.app.node.health.StatusExchange;
import dev.troupe.app.node.membership.NamedNodes;
import dev.troupe.app.node.membership.NamedNodes.Named;
import dev.troupe.app.node.membership.NonVoterList;
import dev.troupe.app.node.services.RunningNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;

/** Gathers the statuses of all nodes, as {@code GET /nodes} shows them. */
record NodeStatuses(RunningNode node) {

  /** A node that seems to be lost may answer all the same, but is not waited for so long. */
  private static final int LESS_FOR_LOST = 4;

  /**
   * How all nodes stand, in the order of their names: {@code nodes}, each with its status, or with
   * {@code reachable: false} and where it should be.
   */
  CompletionStage<ObjectNode> all(NodeStatus self) {
    SortedMap<String, Named> named =
        NamedNodes.of(
            node.settings(), self.groups(), node.cluster(), NonVoterList.of(node.system()));
    SortedMap<String, CompletableFuture<Optional<JsonNode>>> asked = new TreeMap<>();
    named.forEach((name, other) -> asked.put(name, ask(other)));
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
        .thenApply(
            done -> {
              SortedMap<String, JsonNode> answers = new TreeMap<>();
              answers.put(node.settings().name(), StatusJson.of(node, self));
              asked.forEach(
                  (name, answer) -> answer.join().ifPresent(status -> answers.put(name, status)));
              return json(named, answers);
            });
  }

  private CompletableFuture<Optional<JsonNode>> ask(Named other) {
    Duration limit = node.settings().statusLimit();
    return StatusExchange.ask(
        node.system(), other.address(), other.seemsLost() ? limit.dividedBy(LESS_FOR_LOST) : limit);
  }

  private ObjectNode json(SortedMap<String, Named> named, SortedMap<String, JsonNode> answers) {
    NavigableMap<String, Named> silent = new TreeMap<>(named);
    if (!node.settings().votes()) {
      NamedNodes.inStatuses(answers.values()).forEach(silent::putIfAbsent);
    }
    silent.keySet().removeAll(answers.keySet());
    List<JsonNode> told = new ArrayList<>(answers.values());
    NamedNodes.missed(silent, told)
        .forEach(name -> answers.put(name, missing(name, silent.get(name))));
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    ArrayNode nodes = json.putArray("nodes");
    answers.values().forEach(nodes::add);
    return json;
  }

  /** Its ports are taken to be as far from each other as those of this node. */
  private ObjectNode missing(String name, Named other) {
    Address address = AddressFromURIString.parse(other.address());
    int shift = (Integer) address.port().get() - node.settings().clusterPort();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("name", name).put("host", address.host().get()).put("reachable", false);
    ObjectNode ports = json.putObject("ports");
    node.settings().ports().forEach((port, own) -> ports.put(port.name(), own + shift));
    return json;
  }
}
