package dev.troupe.app.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.node.NamedNodes.Named;
import dev.troupe.app.node.http.StatusJson;
import dev.troupe.app.ops.Json;
import dev.troupe.kryo.KryoMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.annotation.InternalApi;

/**
 * Tells other nodes how this one stands, and asks them, as their HTTP ports are on loopback. Nodes
 * are found by address, as members of Raft's groups are: also while the cluster does not know them.
 */
@InternalApi
public final class StatusExchange {

  private static final String NAME = "status-exchange";

  /** A node that seems to be lost may answer all the same, but is not waited for so long. */
  private static final int LESS_FOR_LOST = 4;

  /** How do you stand? */
  record Ask(ActorRef<Told> replyTo) implements KryoMessage {}

  /**
   * The answer.
   *
   * @param status what GET /status says
   */
  record Told(String status) implements KryoMessage {}

  private final NodeSystem node;

  private StatusExchange(NodeSystem node) {
    this.node = node;
  }

  /** Starts to answer the others. */
  public static StatusExchange start(NodeSystem node) {
    node.system()
        .systemActorOf(
            Behaviors.receiveMessage(
                (Ask ask) -> {
                  node.status()
                      .thenAccept(
                          status ->
                              ask.replyTo().tell(new Told(StatusJson.of(node, status).toString())));
                  return Behaviors.same();
                }),
            NAME,
            Props.empty());
    return new StatusExchange(node);
  }

  /**
   * How all nodes stand, in the order of their names: {@code nodes}, each with its status, or with
   * {@code reachable: false} and where it should be.
   */
  public CompletionStage<ObjectNode> all(NodeStatus self) {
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
    return ask(
        node.system(), other.address(), other.seemsLost() ? limit.dividedBy(LESS_FOR_LOST) : limit);
  }

  /** The status of the node at an address; empty if it does not answer within the limit. */
  static CompletableFuture<Optional<JsonNode>> ask(
      ActorSystem<?> system, String address, Duration limit) {
    ActorRef<Ask> there = ActorRefResolver.get(system).resolveActorRef(address + "/system/" + NAME);
    CompletionStage<Told> answer = AskPattern.ask(there, Ask::new, limit, system.scheduler());
    // Without an executor Pekko's stage takes the default one: with two processors a new thread.
    return answer
        .thenApplyAsync(told -> Optional.of(read(told.status())), system.executionContext())
        .exceptionally(silent -> Optional.empty())
        .toCompletableFuture();
  }

  private static JsonNode read(String status) {
    try {
      return Json.MAPPER.readTree(status);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not a status", e);
    }
  }

  private ObjectNode json(SortedMap<String, Named> named, SortedMap<String, JsonNode> answers) {
    SortedMap<String, Named> silent = new TreeMap<>(named);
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
    node.settings().allPorts().forEach((port, own) -> ports.put(port.name(), own + shift));
    return json;
  }
}
