package dev.troupe.app.node.formation;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * All that a node sees at one moment of what matters for how the nodes come together.
 *
 * @param nanos when, by the monotonic clock
 * @param self this ActorSystem
 * @param term in which this node leads the store's group; 0 if it does not
 * @param members of its Pekko cluster; nobody if it is in none
 * @param first it is the voter that acts for its Pekko cluster
 * @param heard the last beacon of each node that was heard lately, by address
 * @param known the other nodes that may be in a cluster already, by address
 * @param removed addresses of members that need no place once they are away
 * @param complaints addresses of nodes that have quarantined this ActorSystem
 * @param quarantined the last of each node that this ActorSystem has quarantined
 * @param requests the last one of each admitted node without a vote that was heard lately
 */
record Sight(
    long nanos,
    Incarnation self,
    long term,
    SortedMap<Incarnation, Standing> members,
    boolean first,
    SortedMap<String, Beacon> heard,
    SortedSet<String> known,
    Set<String> removed,
    Set<String> complaints,
    Set<Incarnation> quarantined,
    List<JoinRequest> requests) {

  /**
   * How a member of the cluster stands.
   *
   * @param stage how far it has come
   * @param reachable nobody misses its heartbeats
   */
  record Standing(Stage stage, boolean reachable) {}

  /** The stages that Pekko tells apart, as far as they matter here. */
  enum Stage {
    /** Joining, or only weakly up. */
    WAITS,
    UP,
    /** Down or exiting: it will be removed as soon as all others have seen that. */
    GOING
  }

  boolean isInCluster() {
    return members.containsKey(self);
  }

  /** The members that count. */
  SortedSet<Incarnation> cluster() {
    return counting(members);
  }

  static SortedSet<Incarnation> counting(SortedMap<Incarnation, Standing> members) {
    SortedSet<Incarnation> live = new TreeSet<>();
    members.forEach(
        (member, standing) -> {
          if (standing.stage() != Stage.GOING) {
            live.add(member);
          }
        });
    return live;
  }

  /** Those that it has quarantined, and that are not known to have begun another ActorSystem. */
  Set<Incarnation> broken() {
    Set<Incarnation> broken = new TreeSet<>(quarantined);
    broken.removeIf(node -> !known.contains(node.address()));
    Set<Incarnation> others = new TreeSet<>(members.keySet());
    heard.values().forEach(beacon -> others.add(beacon.from()));
    others.removeAll(quarantined);
    others.forEach(other -> broken.removeIf(node -> node.address().equals(other.address())));
    return broken;
  }

  /** The same without those that its cluster has downed, which Pekko always quarantines. */
  Set<Incarnation> brokenMembers() {
    Set<Incarnation> broken = broken();
    if (isInCluster()) {
      broken.retainAll(cluster());
    }
    return broken;
  }

  /** True for a member that counts and that somebody cannot reach: Pekko then changes nobody. */
  boolean isLost(Incarnation member) {
    Standing standing = members.get(member);
    return standing != null && standing.stage() != Stage.GOING && !standing.reachable();
  }

  /** Whether so many are a majority of the known nodes and this one. */
  boolean isMajority(long nodes) {
    return 2 * nodes > known.size() + 1;
  }

  /**
   * Members that have quarantined this ActorSystem and count it no longer. A node that has merely
   * slept for long still counts those that it quarantines.
   */
  List<Incarnation> downedBy() {
    return heard.values().stream()
        .filter(beacon -> beacon.isInCluster() && !beacon.cluster().contains(self))
        .map(Beacon::from)
        .filter(node -> complaints.contains(node.address()) && members.containsKey(node))
        .toList();
  }
}
