package dev.troupe.app.status;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.Place;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Makes up the statuses of a cluster whose nodes are numbered, and whose store n2 leads. */
public final class Statuses {
  private final SortedMap<Integer, Optional<ObjectNode>> nodes = new TreeMap<>();

  /** These vote, and answer. */
  public Statuses(int... voters) {
    IntStream.of(voters).forEach(node -> with(node, voters));
  }

  public static String address(int node) {
    return "pekko://troupe@10.0.0." + node + ":7412";
  }

  /** Adds a node whose own log names these voters. */
  public Statuses with(int node, int... voters) {
    ObjectNode status = Json.MAPPER.createObjectNode().put("name", "n" + node);
    ObjectNode store = status.putArray("groups").addObject().put("group", ClusterView.STORE);
    store.put("member", "n" + node).put("role", node == 2 ? "leader" : "follower");
    store.put("term", 1).put("commit", 9).put("lastIndex", voters.length == 0 ? 0 : 9);
    IntStream.of(voters)
        .forEach(it -> store.withObjectProperty("voters").put("n" + it, address(it)));
    nodes.put(node, Optional.of(status));
    service(node, "store");
    return this;
  }

  public Statuses silent(int... numbers) {
    IntStream.of(numbers).forEach(node -> nodes.put(node, Optional.empty()));
    return this;
  }

  public Statuses formerly(int node) {
    service(2, "store").withArrayProperty(ClusterView.FORMER_VOTERS).add("n" + node);
    return this;
  }

  /** Makes a service ready, and returns its status. */
  public ObjectNode service(int node, String name) {
    return of(node).orElseThrow().withObject("/services/" + name).put("ready", true);
  }

  public ObjectNode store(int node) {
    return (ObjectNode) of(node).orElseThrow().at("/groups/0");
  }

  public Optional<ObjectNode> of(int node) {
    return nodes.getOrDefault(node, Optional.empty());
  }

  public ClusterView view() {
    List<NodeView> all =
        nodes.keySet().stream()
            .map(
                node ->
                    new NodeView(
                        Place.of(Path.of("/data"), 7400, node),
                        Optional.empty(),
                        of(node).map(it -> it)))
            .toList();
    return new ClusterView(all);
  }
}
