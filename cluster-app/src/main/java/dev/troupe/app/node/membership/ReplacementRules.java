package dev.troupe.app.node.membership;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.app.status.ClusterView;
import dev.troupe.app.status.NodeView;
import dev.troupe.cluster.voters.Handover;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Decides the next step in replacing a voter, from the nodes' statuses alone, so that any node can
 * go on after any interruption.
 *
 * <p>Nothing changes until the successor answers. A dead node then loses its vote first: with the
 * successor added first, three of four voters would be needed, the cold one among them. A live node
 * keeps its vote until the successor takes it, in one joint change.
 *
 * @param old the name of the node that goes
 * @param address of the successor's ActorSystem; the old one's own for a new disk
 */
record ReplacementRules(String old, String address) {

  /** The part of the replacement that is under way. */
  enum Stage {
    /** The successor does not answer. */
    START,
    /** The cluster cannot bear the change. */
    CHECK,
    VOTES,
    DATA,
    DONE
  }

  /** The change that the store's group is asked for. */
  enum Change {
    NONE,
    REMOVE_OLD,
    ADD_SUCCESSOR,
    SWAP
  }

  /**
   * The next thing to do or to wait for.
   *
   * @param successor its name; "" while that is unknown
   */
  record Step(Stage stage, Change change, String successor, Handover progress) {}

  /**
   * @param successor its status, if it answers
   * @param followsTheStore whether a group gets the voters of the store's
   */
  Step next(ClusterView cluster, Optional<JsonNode> successor, Predicate<String> followsTheStore) {
    Optional<JsonNode> led = cluster.leaderStatus(ClusterView.STORE);
    if (led.isEmpty()) {
      return check("", Handover.waiting("nobody leads; a majority of the voters must run"));
    }
    JsonNode store = led.get();
    String name = successor.map(it -> it.path("name").asText()).orElseGet(() -> memberAt(store));
    Handover allowed =
        refusal(cluster, store, name)
            .or(() -> successor.flatMap(it -> unfit(cluster, store, it)))
            .map(Handover::refused)
            .orElseGet(
                () ->
                    votes(store, old) && !name.equals(old)
                        ? VoterHandover.of(old, true, cluster)
                        : Handover.DONE);
    if (!allowed.equals(Handover.DONE)) {
      return check(name, allowed);
    } else if (successor.isEmpty()) {
      String nobody = "no node answers at " + address.substring(address.indexOf('@') + 1);
      return new Step(Stage.START, Change.NONE, name, Handover.waiting(nobody));
    }
    Change change = change(cluster, store, name);
    if (change == Change.REMOVE_OLD) {
      return new Step(Stage.VOTES, change, name, Handover.moving(old + " loses its vote"));
    } else if (change != Change.NONE || cluster.away(ClusterView.STORE).contains(name)) {
      return new Step(Stage.VOTES, change, name, catchingUp(store, successor.get()));
    }
    Set<String> late = lateGroups(cluster, successor.get(), followsTheStore);
    return late.isEmpty()
        ? new Step(Stage.DATA, Change.NONE, name, Handover.DONE)
        : new Step(
            Stage.VOTES,
            Change.NONE,
            name,
            Handover.moving(name + " has no vote yet in " + String.join(", ", late)));
  }

  private static Step check(String name, Handover obstacle) {
    return new Step(Stage.CHECK, Change.NONE, name, obstacle);
  }

  private Optional<String> refusal(ClusterView cluster, JsonNode store, String name) {
    if (cluster.nonVoters().containsKey(old)) {
      return Optional.of(
          "%s has no vote: start another such node, and run `troupe members remove %s`"
              .formatted(old, old));
    } else if (!members(store).containsKey(old) && !cluster.formerVoters().contains(old)) {
      return Optional.of(old + " is none of the voters " + members(store).keySet());
    } else if (!name.equals(old) && votes(store, old) && store.path("voters").size() == 1) {
      return Optional.of(old + " is the only voter: use `members add`, then `members remove`");
    }
    boolean bothVote =
        !name.equals(old) && store.path("voters").has(old) && store.path("voters").has(name);
    // After `members add`, a dead node's vote is one too many.
    boolean isSurplus =
        store.path("voters").size() % 2 == 0 && cluster.away(ClusterView.STORE).contains(old);
    return bothVote && !isSurplus
        ? Optional.of(
            "that is the address of the voter %s. If %s needs no further successor, run `troupe members remove %s`"
                .formatted(name, old, old))
        : Optional.empty();
  }

  /** Refuses a node that may have another cluster's data, or a name that is in use. */
  private Optional<String> unfit(ClusterView cluster, JsonNode store, JsonNode node) {
    String name = node.path("name").asText();
    if (address.equals(members(store).get(name))) {
      return Optional.empty();
    }
    boolean isNew =
        memberAt(store).isEmpty()
            && !members(store).containsKey(name)
            && !cluster.formerVoters().contains(name)
            && node.path("votes").asBoolean(true)
            && NodeView.member(node, ClusterView.STORE)
                .filter(own -> !votes(own, name))
                .isPresent();
    return isNew
        ? Optional.empty()
        : Optional.of(
            "the node at that address, %s, cannot succeed %s. A successor needs an empty folder, the role store, and either %s's name and address, or a new name and address and `joins = on`"
                .formatted(name, old, old));
  }

  private Change change(ClusterView cluster, JsonNode store, String name) {
    if (name.equals(old) || !store.path("outgoing").isEmpty()) {
      return Change.NONE; // the leader takes a new disk in, and ends a joint change, by itself
    } else if (!members(store).containsKey(old)) {
      return votes(store, name) ? Change.NONE : Change.ADD_SUCCESSOR;
    }
    return votes(store, old) && !cluster.away(ClusterView.STORE).contains(old)
        ? Change.SWAP
        : Change.REMOVE_OLD;
  }

  private static Handover catchingUp(JsonNode store, JsonNode node) {
    long has =
        NodeView.member(node, ClusterView.STORE)
            .map(own -> own.path("lastIndex").asLong())
            .orElse(0L);
    return Handover.moving(
        "%s catches up, and lacks %s entries of the store's log"
            .formatted(
                node.path("name").asText(), Math.max(0, store.path("commit").asLong() - has)));
  }

  /** The groups in which the old node still has its vote, or the successor lacks one. */
  private Set<String> lateGroups(ClusterView cluster, JsonNode node, Predicate<String> follows) {
    String name = node.path("name").asText();
    Predicate<JsonNode> hasOld = group -> !name.equals(old) && votes(group, old);
    Set<String> late = new TreeSet<>();
    for (String group : RoleVoters.GROUPS) {
      JsonNode own = node.path("services").path(group);
      boolean needsVote = !own.isMissingNode() || group.equals(RoleVoters.USERS.group());
      VoterHandover.latest(group, cluster)
          .filter(
              it ->
                  hasOld.test(it)
                      || (needsVote && !(votes(it, name) && own.path("ready").asBoolean())))
          .ifPresent(it -> late.add(group));
    }
    cluster.nodes().stream()
        .map(NodeView::groups)
        .flatMap(List::stream)
        .map(member -> member.path("group").asText())
        .distinct()
        .filter(group -> group.equals(ClusterView.STORE) || follows.test(group))
        .filter(
            group ->
                cluster.away(group).contains(name)
                    || cluster
                        .leaderStatus(group)
                        .filter(it -> votes(it, name) && !hasOld.test(it))
                        .isEmpty())
        .forEach(late::add);
    return late;
  }

  private String memberAt(JsonNode store) {
    return members(store).entrySet().stream()
        .filter(member -> member.getValue().equals(address))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  private static Map<String, String> members(JsonNode group) {
    Map<String, String> all = new TreeMap<>();
    ClusterView.KINDS.forEach(kind -> all.putAll(VoterHandover.named(group.path(kind))));
    return all;
  }

  private static boolean votes(JsonNode group, String name) {
    return group.path("voters").has(name) || group.path("outgoing").has(name);
  }
}
