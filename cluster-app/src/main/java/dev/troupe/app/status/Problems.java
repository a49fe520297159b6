package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.json.Json;
import dev.troupe.app.place.RestoreMark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Says what is wrong with a cluster, what that means and what to do, for status and the page. */
public final class Problems {
  private static final int MAX_NAMES = 10;

  private final ClusterView view;
  private final JsonNode store;
  private final Majority majority;
  private final List<String> all = new ArrayList<>();

  /** The nodes whose services fail for a reason that has been told. */
  private final Set<String> explained = new TreeSet<>();

  private Problems(ClusterView view) {
    this.view = view;
    this.store = view.leaderStatus(ClusterView.STORE).orElseGet(() -> latestStore(view));
    this.majority = Majority.of(store, view.away(ClusterView.STORE));
  }

  /** One paragraph for each problem, the causes first. Commands stand between backticks. */
  public static List<String> of(ClusterView view) {
    Problems problems = new Problems(view);
    if (view.nodes().stream().anyMatch(NodeView::reachable)) {
      problems.addSilentNodes();
      problems.addNodesWithoutTheirVote();
      problems.addLeaderlessGroups();
      problems.addServices();
      if (!view.restore().hasEnded()) {
        problems.all.add(view.restore().advice());
      }
    }
    return List.copyOf(problems.all);
  }

  private static JsonNode latestStore(ClusterView view) {
    return view.members(ClusterView.STORE)
        .max(Comparator.comparingLong(member -> member.path("commit").asLong()))
        .orElse(Json.MAPPER.missingNode());
  }

  private void addSilentNodes() {
    List<String> voters = names(it -> !it.reachable() && votes(it));
    List<String> others = names(it -> !it.reachable() && !votes(it));
    if (!voters.isEmpty()) {
      String remedy =
          majority.mayFail() < 0
              ? "If the disks are lost, see docs/operate/backup.md."
              : "If a machine or disk is lost, run `troupe members replace %s NEW-HOST`."
                  .formatted(voters.get(0));
      all.add(silent(voters) + margin() + " " + start(voters) + " " + remedy);
    }
    if (!others.isEmpty()) {
      all.add(
          silent(others)
              + "The store's majority is not affected, but data kept there have fewer copies. "
              + start(others)
              + " If a node is gone for good, run `troupe members remove %s`."
                  .formatted(others.get(0)));
    }
  }

  private void addNodesWithoutTheirVote() {
    for (String name : view.withUnknownStorage(ClusterView.STORE)) {
      explained.add(name);
      all.add(
          "%s has a new disk, and no vote until it has caught up. %s Leave the others running."
              .formatted(name, margin()));
    }
    if (view.leader(ClusterView.STORE).isEmpty()) {
      return;
    }
    for (String name : names(it -> it.votes() && it.services().has("store") && !votes(it))) {
      explained.add(name);
      if (view.formerVoters().contains(name)) {
        all.add(
            name
                + " was removed, and gets no more writes. Stop it, and send its clients elsewhere.");
      } else if (store.path("learners").has(name)) {
        all.add(name + " is being added. It gets its vote once it keeps up with the leader.");
      } else {
        all.add(
            name
                + " is no member, and serves nobody. Run `troupe members replace` or `troupe members add` for it, or stop it.");
      }
    }
  }

  private void addLeaderlessGroups() {
    List<String> groups = view.leaderless();
    if (!groups.isEmpty() && majority.mayFail() >= 0) {
      all.add(
          "Nobody leads %s, so writes to it wait. If that lasts, check the load of its nodes and the network between them."
              .formatted(list(groups)));
    }
  }

  /** Nodes with the same complaint share a paragraph. */
  private void addServices() {
    Map<List<String>, List<String>> nodes = new LinkedHashMap<>();
    for (NodeView node : view.nodes()) {
      String name = node.place().name();
      for (var service : node.services().properties()) {
        JsonNode status = service.getValue();
        boolean ready = status.path("ready").asBoolean();
        boolean isTold =
            !view.restore().hasEnded() && status.path("damage").asText().equals(RestoreMark.DAMAGE);
        if (ready ? status.has("damage") && !isTold : !explained.contains(name)) {
          String what =
              ready
                  ? "is degraded: " + status.path("damage").asText()
                  : "does not serve: " + status.path("problem").asText();
          nodes.computeIfAbsent(List.of(service.getKey(), what), it -> new ArrayList<>()).add(name);
        }
      }
    }
    boolean hasCause = !all.isEmpty();
    nodes.forEach(
        (complaint, names) ->
            all.add(
                "On %s, %s %s.%s"
                    .formatted(
                        list(names),
                        complaint.get(0),
                        complaint.get(1),
                        hasCause || complaint.get(1).startsWith("is degraded")
                            ? ""
                            : " If that lasts, read `log/node.log` there.")));
  }

  private String margin() {
    int spare = majority.mayFail();
    if (spare < 0) {
      return "The voters have no majority, so nothing can be written until %s back."
          .formatted(spare == -1 ? "one more is" : -spare + " more are");
    }
    return spare == 0
        ? "One more failure stops writes."
        : "Writes go on until " + (spare + 1) + " more voters fail.";
  }

  private boolean votes(NodeView node) {
    String name = node.place().name();
    return store.path("voters").has(name) || store.path("outgoing").has(name);
  }

  private List<String> names(Predicate<NodeView> which) {
    return view.nodes().stream().filter(which).map(it -> it.place().name()).sorted().toList();
  }

  private static String silent(List<String> names) {
    return list(names) + (names.size() == 1 ? " does" : " do") + " not answer. ";
  }

  private static String start(List<String> names) {
    return names.size() == 1 ? "Start it again." : "Start them again.";
  }

  private static String list(Collection<String> names) {
    String first = String.join(", ", names.stream().limit(MAX_NAMES).toList());
    return names.size() > MAX_NAMES
        ? first + " and " + (names.size() - MAX_NAMES) + " more"
        : first;
  }
}
