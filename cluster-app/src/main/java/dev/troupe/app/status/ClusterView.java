package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.ExitCode;
import dev.troupe.app.place.RestoreMark;
import java.lang.module.ModuleDescriptor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the nodes' answers amount to: lags, the exit status, and the JSON that checks rely on. */
public final class ClusterView {

  /** The name of the store's Raft group. */
  public static final String STORE = "kv";

  /** Of members, in a member's status. */
  public static final List<String> KINDS = List.of("voters", "outgoing", "learners");

  /** In a voter's status: the nodes without a vote, by name and address. */
  public static final String NON_VOTERS = "nonVoters";

  /** In the status of a voter's store: the names of those that have left its group. */
  public static final String FORMER_VOTERS = "formerVoters";

  /** The field of a node's status with the cluster version. */
  public static final String VERSION = "clusterVersion";

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final List<NodeView> nodes;
  private final Map<String, JsonNode> leaders = new HashMap<>();
  private final Set<String> groups = new TreeSet<>();
  private final SortedMap<String, String> nonVoters = new TreeMap<>();

  /**
   * @param nodes all of a cluster, also those that did not answer
   */
  public ClusterView(List<NodeView> nodes) {
    this.nodes = List.copyOf(nodes);
    for (NodeView node : nodes) {
      for (JsonNode member : node.groups()) {
        groups.add(member.path("group").asText());
        if (member.path("role").asText().equals("leader")) {
          // A leader that was cut off may still believe in itself: the later term is the true one.
          leaders.merge(member.path("group").asText(), member, ClusterView::later);
        }
      }
    }
    // The leader's list has a removal first.
    Optional<String> leader = leader(STORE);
    nodes.stream()
        .filter(node -> leader.map(node.place().name()::equals).orElse(true))
        .flatMap(node -> node.status().stream())
        .flatMap(status -> status.path(NON_VOTERS).properties().stream())
        .forEach(it -> nonVoters.put(it.getKey(), it.getValue().asText()));
  }

  /** From the answer to {@code GET /nodes}. */
  public static ClusterView ofNodes(JsonNode answer) {
    return new ClusterView(OtherNodes.added(List.of(), Optional.of(answer)));
  }

  private static JsonNode later(JsonNode a, JsonNode b) {
    return a.path("term").asLong() >= b.path("term").asLong() ? a : b;
  }

  /** The newest mark that a node has told. */
  public RestoreMark restore() {
    return nodes.stream().map(NodeView::restore).reduce(RestoreMark.NONE, RestoreMark::orNewer);
  }

  /** All nodes, in the order in which they were asked. */
  public List<NodeView> nodes() {
    return nodes;
  }

  /** Collects each node's status of its own member of a group. */
  Stream<JsonNode> members(String group) {
    return nodes.stream()
        .flatMap(node -> node.groups().stream())
        .filter(member -> member.path("group").asText().equals(group));
  }

  /** The names of the nodes that do not answer. */
  public List<String> silent() {
    return nodes.stream().filter(it -> !it.reachable()).map(it -> it.place().name()).toList();
  }

  /** The nodes without a vote that the voters know, by name and address. */
  public SortedMap<String, String> nonVoters() {
    return Collections.unmodifiableSortedMap(nonVoters);
  }

  /** Those of them that do not answer. */
  public SortedSet<String> missingNonVoters() {
    SortedSet<String> missing = new TreeSet<>(nonVoters.keySet());
    nodes.stream().filter(NodeView::reachable).forEach(node -> missing.remove(node.place().name()));
    return missing;
  }

  /** The names that any node remembers to have left the store's group. */
  public Set<String> formerVoters() {
    return nodes.stream()
        .flatMap(node -> node.services().path("store").path(FORMER_VOTERS).valueStream())
        .map(JsonNode::asText)
        .collect(Collectors.toSet());
  }

  List<String> leaderless() {
    return groups.stream().filter(group -> !isLed(group)).toList();
  }

  /** By the node's own word, or by that of the voters. */
  boolean votes(NodeView node) {
    return node.votes() && !nonVoters.containsKey(node.place().name());
  }

  /** The name of the node whose member leads a group, if one of those that answered does. */
  public Optional<String> leader(String group) {
    return Optional.ofNullable(leaders.get(group)).map(member -> member.path("member").asText());
  }

  /** That member's status. */
  public Optional<JsonNode> leaderStatus(String group) {
    return Optional.ofNullable(leaders.get(group));
  }

  /** The members of a group that do not answer, or are not well enough to vote. */
  public Set<String> away(String group) {
    Set<String> away = new TreeSet<>();
    Set<String> there = new TreeSet<>();
    for (JsonNode member : members(group).toList()) {
      boolean well = member.path("term").asLong() > 0 && !awaitsAdmission(member);
      (well ? there : away).add(member.path("member").asText());
      KINDS.forEach(kind -> member.path(kind).fieldNames().forEachRemaining(away::add));
    }
    away.removeAll(there);
    return away;
  }

  /** The voters of a group that answer, but whose storage the group does not know yet. */
  public Set<String> withUnknownStorage(String group) {
    return members(group)
        .filter(this::awaitsAdmission)
        .map(member -> member.path("member").asText())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Its own log may not have come to the entry that has made it a voter. */
  private boolean awaitsAdmission(JsonNode member) {
    String name = member.path("member").asText();
    JsonNode latest = leaders.getOrDefault(member.path("group").asText(), member);
    return member.path("role").asText().equals("learner")
        && !member.path("learners").has(name)
        && (latest.path("voters").has(name) || latest.path("outgoing").has(name));
  }

  /** How many entries a member is behind what its group's leader knows to be committed. */
  public OptionalLong lag(JsonNode member) {
    JsonNode leader = leaders.get(member.path("group").asText());
    if (leader == null) {
      return OptionalLong.empty();
    }
    long behind = leader.path("commit").asLong() - member.path("applied").asLong();
    return OptionalLong.of(Math.max(0, behind));
  }

  /**
   * What is still missing until all nodes are at work: each has answered that it is up in the
   * cluster and its services are ready, and somebody says that he leads each group. Empty if
   * nothing is.
   */
  public List<String> unready() {
    List<String> missing = new ArrayList<>();
    for (NodeView node : nodes) {
      node.unready()
          .ifPresent(
              why ->
                  missing.add(
                      "%s %s (%s)".formatted(node.place().name(), why, node.place().logFile())));
    }
    if (missing.isEmpty()) {
      leaderless().forEach(group -> missing.add("nobody says that it leads the group " + group));
    }
    return missing;
  }

  /** The status with which a command ends that shows it. */
  public int exitCode() {
    if (nodes.stream().noneMatch(NodeView::reachable)) {
      return ExitCode.NOBODY;
    }
    boolean well =
        nodes.stream()
                .allMatch(
                    node -> node.reachable() && node.problems().isEmpty() && !node.isDegraded())
            && restore().hasEnded()
            && groups.stream().allMatch(this::isLed);
    return well ? ExitCode.OK : ExitCode.DEGRADED;
  }

  /** By a node that answered, or by one that is not of this folder: see {@code members add}. */
  private boolean isLed(String group) {
    Set<String> asked = new TreeSet<>();
    nodes.forEach(node -> asked.add(node.place().name()));
    return leaders.containsKey(group)
        || members(group)
            .map(member -> member.path("leader"))
            .anyMatch(leader -> leader.isTextual() && !asked.contains(leader.asText()));
  }

  /** The object of {@code status --json}; its form is a contract. */
  public ObjectNode json() {
    ObjectNode json = JSON.objectNode();
    ArrayNode list = json.putArray("nodes");
    nodes.forEach(node -> list.add(json(node)));
    version().ifPresent(version -> json.set(VERSION, version));
    if (!restore().hasEnded()) {
      json.put("unfinishedRestore", restore().advice());
    }
    return json;
  }

  /**
   * The latest that a node knows, by a voter's word if possible. Only a node with the newer program
   * knows that the version waits.
   */
  Optional<JsonNode> version() {
    return nodes.stream()
        .sorted(Comparator.comparing(node -> !votes(node)))
        .flatMap(node -> node.status().map(it -> it.get(VERSION)).stream())
        .max(
            Comparator.comparing(
                    (JsonNode it) -> ModuleDescriptor.Version.parse(it.path("version").asText()))
                .thenComparing(it -> it.hasNonNull("waitsFor")));
  }

  private ObjectNode json(NodeView node) {
    ObjectNode json = JSON.objectNode().put("name", node.place().name());
    node.pid().ifPresentOrElse(pid -> json.put("pid", pid), () -> json.putNull("pid"));
    json.put("data", node.folder());
    json.set("ports", node.portsJson());
    json.put("reachable", node.reachable());
    if (!votes(node)) {
      json.put("votes", false);
    }
    ArrayNode list = json.putArray("groups");
    node.groups().forEach(member -> list.add(memberJson(member)));
    json.set("services", node.services());
    json.set("disks", node.disks());
    json.set("build", node.build().json());
    return json;
  }

  private ObjectNode memberJson(JsonNode member) {
    ObjectNode json = JSON.objectNode();
    for (String key : List.of("group", "member", "role", "term", "leader", "commit", "applied")) {
      json.set(key, member.path(key));
    }
    OptionalLong lag = lag(member);
    lag.ifPresentOrElse(entries -> json.put("lag", entries), () -> json.putNull("lag"));
    for (String key : List.of("roleSince", "leaderSince", "membersSince")) {
      json.put(key, member.path(key).textValue());
    }
    return json;
  }

  /** Whether all nodes but this one answer, and none of them has the role. */
  public boolean isAloneWith(String role, String node) {
    return nodes.stream()
        .filter(other -> !other.place().name().equals(node))
        .allMatch(other -> other.reachable() && !other.services().has(role));
  }
}
