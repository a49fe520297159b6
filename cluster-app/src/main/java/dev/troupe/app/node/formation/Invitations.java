package dev.troupe.app.node.formation;

import dev.troupe.app.node.formation.Sight.Stage;
import dev.troupe.app.node.membership.Lasting;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Which node of another Pekko cluster the leader invites into its own. An invited node restarts and
 * cannot vote meanwhile, so the leader invites one at a time.
 */
final class Invitations {
  /** Two views with a member in common are of one cluster, unless they differ for this long. */
  private static final Duration GOSSIP = Duration.ofSeconds(60);

  /** The wait for an invited node, if the majority can spare the next one too. */
  private static final Duration RETURN = Duration.ofSeconds(30);

  /** The wait if it cannot: a node that never returns must not keep two clusters for ever. */
  private static final Duration GIVE_UP = Duration.ofMinutes(5);

  private final Lasting lasting;

  /** Outlasts this node's term, as the restart of the invited node may cause an election. */
  private Optional<Incarnation> awaited = Optional.empty();

  private Optional<Incarnation> invited = Optional.empty();

  Invitations(Lasting lasting) {
    this.lasting = lasting;
  }

  Optional<Incarnation> invited() {
    return invited;
  }

  void look(Sight sight, boolean leads) {
    awaited = awaited.filter(node -> isAwaited(node, sight));
    invited = Optional.empty();
    if (!leads || !sight.isInCluster()) {
      return;
    }
    List<Incarnation> elsewhere =
        sight.heard().values().stream()
            .filter(beacon -> isElsewhere(beacon, sight))
            .map(Beacon::from)
            .toList();
    if (lasting.holds("leads", Formation.SETTLING)) {
      awaited = awaited.or(() -> elsewhere.stream().findFirst());
      invited = awaited;
    }
  }

  private boolean isElsewhere(Beacon beacon, Sight sight) {
    boolean apart = Collections.disjoint(beacon.cluster(), sight.cluster());
    if (sight.cluster().contains(beacon.from())) {
      return keepsOut(beacon, sight)
          && lasting.holds("keeps out " + beacon.from(), Formation.APART);
    }
    return beacon.isInCluster()
        && lasting.holds("elsewhere " + beacon.from(), apart ? Formation.SETTLING : GOSSIP);
  }

  /**
   * Whether a member has never heard of this node, because the one that let it in has died first.
   * The two then ignore each other's gossip, and this node's view can admit nobody, not even
   * itself.
   */
  private static boolean keepsOut(Beacon beacon, Sight sight) {
    return sight.members().get(sight.self()).stage() == Stage.WAITS
        && beacon.isInCluster()
        && !beacon.cluster().contains(sight.self());
  }

  private boolean isAwaited(Incarnation node, Sight sight) {
    // This node counts too, and the next invited one does not.
    long staying =
        sight.heard().values().stream()
            .filter(beacon -> beacon.isInCluster() && !beacon.from().equals(node))
            .filter(beacon -> sight.known().contains(beacon.from().address()))
            .count();
    boolean isNeeded = sight.known().contains(node.address()) && !sight.isMajority(staying);
    return !isBack(node, sight) && !lasting.holds("awaited " + node, isNeeded ? GIVE_UP : RETURN);
  }

  /** The invited ActorSystem itself may be a member that keeps this node out. */
  private static boolean isBack(Incarnation node, Sight sight) {
    boolean waits = sight.isInCluster() && sight.members().get(sight.self()).stage() == Stage.WAITS;
    return sight.members().entrySet().stream()
        .filter(member -> !(waits && member.getKey().equals(node)))
        .anyMatch(
            member ->
                member.getKey().address().equals(node.address())
                    && member.getValue().stage() == Stage.UP
                    && member.getValue().reachable());
  }
}
