package dev.troupe.app.node.formation;

import dev.troupe.app.node.formation.Sight.Stage;
import dev.troupe.app.node.membership.Lasting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How the nodes come to be in one Pekko cluster, and stay in it: the rules of one ActorSystem,
 * which look at how things stand again and again. The right cluster is the one in which the node is
 * that leads the store's group, as of those there is one at most.
 *
 * <ul>
 *   <li>Only who leads forms a cluster, after it has asked whether there is one. All others join.
 *   <li>Who leads invites the nodes that are in another cluster, one after the other, so that the
 *       group keeps its majority: they leave theirs, and join anew.
 *   <li>A member that is away keeps its place until somebody waits to become a member, which Pekko
 *       allows only while all others are reachable.
 *   <li>Of two nodes of which one has quarantined the other, and would drop all that it says for
 *       ever, the one goes that has a majority against it, or that does not lead, or else that has
 *       done it.
 * </ul>
 */
final class Formation {

  /** What is to be done. */
  sealed interface Step {}

  /**
   * Join the cluster of one of these nodes. If this node is the first of them, it forms one in case
   * that no other is in any.
   */
  record Join(List<String> seeds) implements Step {}

  /** Take a member out of the cluster for good; its node may come back with another ActorSystem. */
  record Down(Incarnation member, String why) implements Step {}

  /** End this ActorSystem, so that the node's next one joins the right cluster. */
  record Leave(String why) implements Step {}

  /** For so long something has to be wrong that time alone would mend: gossip, or an election. */
  static final Duration SETTLING = Duration.ofSeconds(5);

  /** Who waits for so long to become a member does so because others are away. */
  static final Duration PATIENCE = Duration.ofSeconds(3);

  /**
   * No election takes so long: who hears of no leader then is parted from the one that there is.
   */
  static final Duration LEADERLESS = Duration.ofSeconds(8);

  /** So long may a broken link between two nodes, which both live, keep others out. */
  static final Duration APART = Duration.ofSeconds(15);

  /**
   * A quarantine of a few nodes is seldom the reason that nobody leads, as Pekko quarantines every
   * member that was downed. So a restart for it comes late, and each node has its own {@link
   * #TURN}.
   */
  static final Duration LAST_RESORT = Duration.ofSeconds(90);

  static final Duration TURN = Duration.ofSeconds(30);

  /** An ordinary start changes the seeds so often: the known nodes, the leader, its cluster. */
  private static final int PROMPT_JOINS = 3;

  private static final int MAX_DOUBLINGS = 4;

  /** After so long without a lost member, earlier downs no longer lengthen the wait. */
  private static final Duration CALM = Duration.ofMinutes(1);

  private final Lasting lasting = new Lasting();
  private final Invitations invitations = new Invitations(lasting);
  private final Set<Incarnation> downed = new HashSet<>();
  private final Set<Incarnation> yielded = new HashSet<>();
  private List<String> joining = List.of();
  private int joins;

  /** The node that is to leave its cluster for this one, while this node leads. */
  Optional<Incarnation> invited() {
    return invitations.invited();
  }

  /** What is to be done now. To be asked every second at least. */
  List<Step> look(Sight sight) {
    lasting.look(sight.nanos());
    Optional<Beacon> leader = otherLeader(sight);
    boolean leads = sight.term() > 0 && leader.isEmpty();
    invitations.look(sight, leads);
    List<Step> steps = new ArrayList<>();
    whyLeave(sight, leads, leader).ifPresent(why -> steps.add(new Leave(why)));
    if (sight.isInCluster()) {
      joining = List.of();
      steps.addAll(downs(sight, leads, leader));
    } else {
      join(sight, leads, leader).ifPresent(steps::add);
    }
    return steps;
  }

  /** Who leads, if it is another node: a leader that was cut off may still believe in itself. */
  private static Optional<Beacon> otherLeader(Sight sight) {
    return sight.heard().values().stream()
        .filter(beacon -> beacon.term() > sight.term())
        .max(Comparator.comparing(Beacon::term));
  }

  // ---- into a cluster

  /** Says it once; Pekko goes on trying by itself. */
  private Optional<Step> join(Sight sight, boolean leads, Optional<Beacon> leader) {
    List<String> seeds = seeds(sight, leads, leader);
    boolean forms = !seeds.isEmpty() && seeds.get(0).equals(sight.self().address());
    boolean formed = !joining.isEmpty() && joining.get(0).equals(sight.self().address());
    // Each Join discards the answers under way. On a slow machine beacons and leaders may come and
    // go faster than answers do, so each attempt gets more time than the last.
    boolean hadItsTime =
        joins <= PROMPT_JOINS
            || lasting.holds("join " + joins, doubled(Duration.ofSeconds(1), joins - PROMPT_JOINS));
    boolean wouldSplit = formed && sight.heard().values().stream().anyMatch(Beacon::isInCluster);
    if (!(hadItsTime || wouldSplit)
        || seeds.isEmpty()
        || seeds.equals(joining)
        || (forms && formed)) {
      return Optional.empty(); // asking anew would put off the end of the questions
    }
    joining = seeds;
    joins++;
    return Optional.of(new Join(seeds));
  }

  private static List<String> seeds(Sight sight, boolean leads, Optional<Beacon> leader) {
    Optional<Beacon> inside =
        leader
            .filter(Beacon::isInCluster)
            .or(
                () ->
                    sight.heard().values().stream()
                        .filter(Beacon::isInCluster)
                        .max(Comparator.comparing(beacon -> beacon.cluster().size())));
    if (inside.isPresent()) {
      return sight.heard().values().stream()
          .map(Beacon::from)
          .filter(inside.get().cluster()::contains)
          .map(Incarnation::address)
          .toList();
    }
    // A node whose beacons are not heard may still answer Pekko's own questions.
    List<String> seeds = new ArrayList<>(sight.known());
    if (leads) {
      seeds.add(0, sight.self().address());
    }
    return seeds;
  }

  // ---- out of the wrong one

  private Optional<String> whyLeave(Sight sight, boolean leads, Optional<Beacon> leader) {
    long complaints = sight.complaints().stream().filter(sight.known()::contains).count();
    if (sight.isMajority(complaints)) {
      return Optional.of("quarantined by a majority of the nodes");
    } else if (leads) {
      return Optional.empty();
    }
    if (leader.isEmpty()) {
      return isPartedByQuarantine(sight)
          ? Optional.of("a quarantine parts it from others, and nobody is heard to lead")
          : Optional.empty();
    }
    Beacon there = leader.get();
    String address = there.from().address();
    if (there.invited().equals(Optional.of(sight.self()))) {
      return Optional.of(address + " leads, in another cluster");
    } else if (sight.complaints().contains(address)) {
      return Optional.of("quarantined by " + address + ", which leads");
    } else if (sight.downedBy().stream().anyMatch(there.cluster()::contains)) {
      return Optional.of("the cluster of " + address + ", which leads, has downed it");
    }
    boolean harms = sight.brokenMembers().stream().anyMatch(there.cluster()::contains);
    return harms && lasting.holds("harms", PATIENCE)
        ? Optional.of("it has quarantined other members, and does not lead")
        : Optional.empty();
  }

  /** Whether this node is the one to restart while it hears of no leader. */
  private boolean isPartedByQuarantine(Sight sight) {
    int members = sight.brokenMembers().size();
    boolean isCause =
        !sight.isMajority(sight.known().size() + 1 - members) || !sight.downedBy().isEmpty();
    if (isCause) {
      return lasting.holds("is cut off", LEADERLESS);
    }
    int before = sight.known().headSet(sight.self().address()).size();
    return !sight.broken().isEmpty()
        && lasting.holds("may be cut off", LAST_RESORT.plus(TURN.multipliedBy(before)));
  }

  // ---- others out of this one

  private List<Down> downs(Sight sight, boolean leads, Optional<Beacon> leader) {
    List<Incarnation> lost =
        sight.members().keySet().stream()
            .filter(member -> !member.equals(sight.self()) && sight.isLost(member))
            .toList();
    List<Incarnation> away =
        lost.stream()
            .filter(member -> !isHeard(member, sight))
            .filter(member -> lasting.holds("away " + member, grace(member, SETTLING)))
            .toList();
    List<Incarnation> apart =
        lost.stream()
            .filter(member -> lasting.holds("apart " + member, grace(member, APART)))
            .toList();
    List<Down> downs = new ArrayList<>();
    // A leader that waits itself for its place leaves it to the cluster's own.
    boolean acts = leads || (sight.first() && leader.isPresent() && !leader.get().isInCluster());
    if (isHindered(sight) && acts) {
      away.forEach(member -> downs.add(new Down(member, "it is away, and others wait to get in")));
      if (away.isEmpty() && !apart.isEmpty()) {
        downs.addAll(forBrokenLinks(apart, sight));
      }
    } else {
      away.stream()
          .filter(member -> sight.removed().contains(member.address()))
          .forEach(member -> downs.add(new Down(member, "it is away, and needs no place")));
    }
    downs.forEach(down -> downed.add(down.member()));
    if (lost.isEmpty() && lasting.holds("calm", CALM)) {
      downed.clear();
    }
    return downs;
  }

  /** A node without a vote at either end of a broken link goes before any voter does. */
  private List<Down> forBrokenLinks(List<Incarnation> apart, Sight sight) {
    Set<Incarnation> cluster = sight.cluster();
    List<Incarnation> withoutVote =
        sight.requests().stream()
            .filter(request -> cluster.contains(request.from()))
            .filter(request -> apart.stream().anyMatch(member -> isAtLink(request, member)))
            .map(JoinRequest::from)
            .toList();
    yielded.retainAll(sight.members().keySet());
    if (!withoutVote.isEmpty()) {
      yielded.addAll(withoutVote);
      return withoutVote.stream()
          .map(node -> new Down(node, "it has no vote and a broken link, and others wait"))
          .toList();
    }
    // What a downed member has reported counts until the cluster has removed it.
    return yielded.isEmpty() || lasting.holds("yielded " + yielded, APART)
        ? List.of(
            new Down(apart.get(apart.size() - 1), "not all reach it, and others wait to get in"))
        : List.of();
  }

  private static boolean isAtLink(JoinRequest request, Incarnation lost) {
    return request.from().equals(lost) || request.missed().contains(lost.address());
  }

  /**
   * Longer for a node that was downed lately: it may be slow rather than away, and each restart
   * makes its machine slower still.
   */
  private Duration grace(Incarnation member, Duration first) {
    return doubled(
        first, downed.stream().filter(it -> it.address().equals(member.address())).count());
  }

  private static Duration doubled(Duration first, long times) {
    return first.multipliedBy(1L << Math.min(times, MAX_DOUBLINGS));
  }

  private static boolean isHeard(Incarnation member, Sight sight) {
    Beacon beacon = sight.heard().get(member.address());
    return (beacon != null && beacon.from().equals(member))
        || sight.requests().stream().anyMatch(request -> request.from().equals(member));
  }

  private boolean isHindered(Sight sight) {
    List<Incarnation> waiting = new ArrayList<>();
    for (Map.Entry<Incarnation, Sight.Standing> member : sight.members().entrySet()) {
      if (member.getValue().stage() == Stage.WAITS && member.getValue().reachable()) {
        waiting.add(member.getKey());
      }
    }
    sight.heard().values().stream()
        .filter(beacon -> !beacon.isInCluster())
        .map(Beacon::from)
        .forEach(waiting::add);
    sight.requests().stream()
        .filter(request -> !request.inCluster())
        .map(JoinRequest::from)
        .forEach(waiting::add);
    // All of them are looked at, also behind the first that has waited long enough.
    return !waiting.stream()
        .filter(node -> lasting.holds("waits " + node, PATIENCE))
        .toList()
        .isEmpty();
  }
}
