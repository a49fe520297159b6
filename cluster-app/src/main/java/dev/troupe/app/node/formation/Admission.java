package dev.troupe.app.node.formation;

import dev.troupe.app.node.membership.NonVoterList;
import dev.troupe.raft.version.ClusterVersion;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A voter's rules for which nodes without a vote may be in its cluster. */
final class Admission {
  static final String TOO_OLD =
      "the cluster has left this node's release behind: upgrade the node to Troupe "
          + ClusterVersion.name(ClusterVersion.OF_PROGRAM);

  /**
   * What the voter knows of its cluster.
   *
   * @param members the ActorSystems that count
   * @param voters the names of the nodes that some file or log lists as members
   * @param floor the oldest program that may take part
   */
  record Known(Set<Incarnation> members, Set<String> voters, int floor) {}

  private record Heard(JoinRequest request, long nanos, boolean admitted) {}

  private final NonVoterList list;
  private final Map<String, Heard> byAddress = new HashMap<>();

  Admission(NonVoterList list) {
    this.list = list;
  }

  /** Notes the request, and returns why the node must stay out, if it must. */
  Optional<String> decide(JoinRequest request, Known known, long nanos) {
    Optional<String> refusal = refusal(request, known);
    byAddress.put(request.from().address(), new Heard(request, nanos, refusal.isEmpty()));
    if (refusal.isEmpty() && known.members().contains(request.from())) {
      list.note(request.name(), request.from().address(), request.roles());
    }
    return refusal;
  }

  /** The last request of each admitted node that was heard within the given time. */
  List<JoinRequest> admitted(long nanos, Duration fresh) {
    byAddress.values().removeIf(heard -> nanos - heard.nanos() > fresh.toNanos());
    return byAddress.values().stream()
        .filter(Heard::admitted)
        .map(Heard::request)
        .sorted(Comparator.comparing(JoinRequest::from))
        .toList();
  }

  private Optional<String> refusal(JoinRequest request, Known known) {
    String name = request.name();
    if (known.voters().contains(name)) {
      return Optional.of(name + " is the name of a voter: give this node another one");
    } else if (list.isRemoved(name)) {
      return Optional.of(
          "%s was removed: stop this node, or let it in again by `troupe members remove %s --cancel`"
              .formatted(name, name));
    } else if (request.program() < known.floor()) {
      return Optional.of(TOO_OLD);
    }
    return rival(request, known).map(other -> "the node at " + other + " has the name " + name);
  }

  /** Of two with one name all voters choose the same, in whichever order they hear them. */
  private Optional<String> rival(JoinRequest request, Known known) {
    Optional<String> listed = list.entry(request.name()).map(NonVoterList.Entry::address);
    Comparator<Incarnation> bestFirst =
        Comparator.<Incarnation, Boolean>comparing(node -> !known.members().contains(node))
            .thenComparing(node -> !listed.equals(Optional.of(node.address())))
            .thenComparing(Incarnation::address);
    return byAddress.values().stream()
        .map(Heard::request)
        .filter(other -> other.name().equals(request.name()))
        .map(JoinRequest::from)
        .filter(other -> !other.address().equals(request.from().address()))
        .filter(other -> bestFirst.compare(other, request.from()) < 0)
        .min(bestFirst)
        .map(Incarnation::address);
  }
}
