package dev.troupe.app.node.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.place.DeclaredPort;
import dev.troupe.app.status.NodeView;
import dev.troupe.raft.redis.SlotMap.Node;
import dev.troupe.raft.redis.SlotMap.Range;
import dev.troupe.shards.Shards;
import dev.troupe.shards.StoreNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;

/**
 * Which of the store's voters have slots for clients of Redis Cluster: those that Pekko's cluster
 * takes for alive, and whose status names a slots port.
 *
 * <p>Nodes learn of a change at different moments. So after each they compare their views, which
 * are in their statuses, until all that have slots tell the same.
 */
final class StoreSlots {
  private static final String VIEW = "slotMap";

  /**
   * What clients are told.
   *
   * @param ranges none before this node has joined the cluster and heard the others
   */
  record Division(List<Node> nodes, Set<Node> failed, List<Range> ranges, boolean agreed) {}

  /** A node to ask; {@code incarnation} is that of its ActorSystem. */
  record Question(String name, String address, long incarnation) {}

  private record Told(long incarnation, Node node, JsonNode view) {}

  private final Node self;
  private final Map<String, Told> told = new HashMap<>();

  private final Set<String> askedOnce = new HashSet<>();
  private SortedMap<String, String> voters = new TreeMap<>();
  private Map<String, Long> alive = Map.of();
  private boolean started;
  private JsonNode view = NullNode.getInstance();
  private volatile Division division;

  StoreSlots(Node self) {
    this.self = self;
    this.division = new Division(List.of(self), Set.of(), List.of(), false);
  }

  Node self() {
    return self;
  }

  Division division() {
    return division;
  }

  /**
   * Takes how the cluster stands. It returns a question again until {@link #heard} has the answer,
   * as a node that is just starting loses it.
   *
   * @param nowVoters the addresses of the store's voters, by name
   * @param nowAlive the incarnations of the reachable members, by address
   */
  synchronized List<Question> update(
      SortedMap<String, String> nowVoters, Map<String, Long> nowAlive) {
    if (!nowVoters.equals(voters) || !nowAlive.equals(alive)) {
      voters = nowVoters;
      alive = nowAlive;
      divide();
    }
    List<Question> questions = new ArrayList<>();
    for (String name : othersAlive()) {
      if (!tellsOurView(name)) {
        questions.add(new Question(name, voters.get(name), incarnation(name)));
      }
    }
    return questions;
  }

  /** Takes another node's status; empty if it has not answered. */
  synchronized void heard(Question question, Optional<JsonNode> status) {
    String name = question.name();
    if (!voters.containsKey(name)
        || !isAlive(name)
        || incarnation(name) != question.incarnation()) {
      return;
    }
    askedOnce.add(name);
    status.ifPresent(
        json -> {
          JsonNode store = json.path("services").path(StoreNode.ROLE);
          if (store.path(VIEW).isNull() && hasStopped(json)) {
            told.remove(name);
          } else if (store.has(VIEW)) {
            int port = json.path("ports").path("slots").asInt();
            Node node = new Node(name, json.path("host").asText(), port);
            told.put(name, new Told(question.incarnation(), node, store.get(VIEW)));
          }
        });
    divide();
  }

  /** A member that stopped at its start knows no voters: its node would never agree to a map. */
  private static boolean hasStopped(JsonNode status) {
    return NodeView.member(status, Shards.FIRST_GROUP)
        .filter(member -> member.path("role").asText().equals("stopped"))
        .isPresent();
  }

  /** Adds what the others need to this node's status. */
  synchronized void tell(ObjectNode store) {
    store.set(VIEW, view);
  }

  private void divide() {
    Set<String> serving = new TreeSet<>(othersAlive().stream().filter(this::hasTold).toList());
    // A node that has not joined sees nobody, and must not take all slots for its own.
    boolean joined = voters.containsKey(self.name()) ? isAlive(self.name()) : !serving.isEmpty();
    started = joined && (started || askedOnce.containsAll(othersAlive()));
    if (voters.containsKey(self.name())) {
      serving.add(self.name());
    }
    view = started ? view(serving) : NullNode.getInstance();
    SortedMap<String, Node> nodes = new TreeMap<>(Map.of(self.name(), self));
    voters.keySet().forEach(name -> nodes.computeIfAbsent(name, this::node));
    Set<Node> failed = new HashSet<>(nodes.values());
    failed.removeIf(node -> node.equals(self) || serving.contains(node.name()));
    List<String> owners =
        started ? StoreSlotRules.owners(List.copyOf(voters.keySet()), serving) : List.of();
    boolean agreed =
        started
            && serving.stream().allMatch(name -> name.equals(self.name()) || tellsOurView(name));
    division = new Division(List.copyOf(nodes.values()), failed, ranges(owners, nodes), agreed);
  }

  /** All that the map follows from. */
  private JsonNode view(Set<String> serving) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    voters.keySet().forEach(json.putArray("voters")::add);
    serving.forEach(json.putArray("masters")::add);
    return json;
  }

  private List<String> othersAlive() {
    return voters.keySet().stream()
        .filter(name -> !name.equals(self.name()) && isAlive(name))
        .toList();
  }

  private boolean isAlive(String name) {
    return alive.containsKey(voters.get(name));
  }

  private long incarnation(String name) {
    return alive.get(voters.get(name));
  }

  /** After a restart its port may be another. */
  private boolean hasTold(String name) {
    return told.containsKey(name) && told.get(name).incarnation() == incarnation(name);
  }

  private boolean tellsOurView(String name) {
    return started && hasTold(name) && told.get(name).view().equals(view);
  }

  /** One that was never heard has no slots, and is shown at its usual port. */
  private Node node(String name) {
    if (told.containsKey(name)) {
      return told.get(name).node();
    }
    Address address = AddressFromURIString.parse(voters.get(name));
    String host = address.host().get().replaceAll("[\\[\\]]", "");
    return new Node(name, host, DeclaredPort.named("slots").beside((Integer) address.port().get()));
  }

  private static List<Range> ranges(List<String> owners, Map<String, Node> nodes) {
    List<Range> ranges = new ArrayList<>();
    for (int first = 0, next = 1; first < owners.size(); next++) {
      if (next == owners.size() || !owners.get(next).equals(owners.get(first))) {
        Node node = nodes.get(owners.get(first));
        ranges.add(
            new Range(Shards.firstSlot(first), Shards.firstSlot(next) - 1, node, Optional.empty()));
        first = next;
      }
    }
    return List.copyOf(ranges);
  }
}
