package dev.troupe.app.node.formation;

import dev.troupe.app.node.formation.Sight.Stage;
import dev.troupe.app.node.formation.Sight.Standing;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What Pekko's membership does, as far as it matters to the formation: a change needs all members
 * that count to see each other.
 */
final class ModelCluster {

  final SortedMap<Incarnation, Stage> members = new TreeMap<>();

  /** Members whose node has begun another ActorSystem. */
  final Set<Incarnation> ended = new HashSet<>();

  /**
   * A node asks to be let in: an older ActorSystem of it has to go first.
   *
   * @return whether it is in now
   */
  boolean join(Incarnation node) {
    for (Incarnation member : members.keySet()) {
      if (member.address().equals(node.address()) && !member.equals(node)) {
        members.put(member, Stage.GOING);
        ended.add(member);
        return false;
      }
    }
    members.putIfAbsent(node, Stage.WAITS);
    return true;
  }

  /**
   * Moves all members on, unless one that counts is lost.
   *
   * @return who was taken out
   */
  Set<Incarnation> converge(Set<Incarnation> lost) {
    boolean isHindered = lost.stream().anyMatch(member -> members.get(member) != Stage.GOING);
    if (isHindered) {
      return Set.of();
    }
    members.keySet().removeAll(lost);
    members.replaceAll((member, stage) -> stage == Stage.WAITS ? Stage.UP : stage);
    return lost;
  }

  /** As it is for those who were taken out, and do not know. */
  ModelCluster asBefore() {
    ModelCluster before = new ModelCluster();
    members.keySet().forEach(member -> before.members.put(member, Stage.UP));
    return before;
  }

  SortedMap<Incarnation, Standing> view(Set<Incarnation> lost) {
    SortedMap<Incarnation, Standing> view = new TreeMap<>();
    members.forEach(
        (member, stage) -> view.put(member, new Standing(stage, !lost.contains(member))));
    return view;
  }
}
