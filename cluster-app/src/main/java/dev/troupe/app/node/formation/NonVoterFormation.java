package dev.troupe.app.node.formation;

import dev.troupe.app.node.formation.Formation.Join;
import dev.troupe.app.node.formation.Formation.Leave;
import dev.troupe.app.node.formation.Formation.Step;
import dev.troupe.app.node.membership.Lasting;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rules of {@link Formation} for a node without a vote. It never forms a cluster and downs
 * nobody: it follows the store's leader. As no majority needs it, it is the one that starts anew
 * whenever something is wrong.
 */
final class NonVoterFormation {

  /** For gossip to tell a voter of a new member, on a slow machine with many nodes. */
  static final Duration GOSSIP = Duration.ofSeconds(30);

  /**
   * What the node sees at one moment.
   *
   * @param cluster the members that count in its Pekko cluster; empty if it is in none
   * @param replies the last one of each voter that was heard lately
   * @param quarantined the ActorSystems that this one has quarantined
   */
  record View(
      long nanos,
      Set<Incarnation> cluster,
      Collection<JoinReply> replies,
      Set<Incarnation> quarantined) {

    /** The leader's; without a leader that of a voter whose cluster has this node, or is one. */
    Optional<JoinReply> best() {
      return replies.stream()
          .max(
              Comparator.comparingLong(JoinReply::term)
                  .thenComparing(JoinReply::counts)
                  .thenComparing(JoinReply::inCluster)
                  .thenComparing(JoinReply::from));
    }

    /** Why the node is not in the voters' cluster, for its operator. */
    Optional<String> problem() {
      Optional<JoinReply> best = best();
      if (best.flatMap(JoinReply::refusal).isPresent()) {
        return best.get().refusal();
      } else if (!cluster.isEmpty()) {
        return Optional.empty();
      } else if (best.isEmpty()) {
        return Optional.of(
            "no seed answers: they are down, have other addresses, refuse this node's certificate,"
                + " or run a version that knows no nodes without a vote");
      }
      return Optional.of(
          best.get().inCluster() ? "joins the cluster" : "the voters have no cluster yet");
    }
  }

  private final Lasting lasting = new Lasting();
  private Optional<Incarnation> joining = Optional.empty();

  /** What is to be done now. To be asked every second at least. */
  Optional<Step> check(View view) {
    lasting.look(view.nanos());
    Optional<JoinReply> best = view.best().filter(JoinReply::inCluster);
    if (view.cluster().isEmpty()) {
      return best.filter(reply -> reply.refusal().isEmpty()).flatMap(this::join);
    }
    if (view.quarantined().stream().anyMatch(view.cluster()::contains)
        && lasting.holds("harms", Formation.PATIENCE)) {
      return Optional.of(new Leave("it has quarantined other members"));
    }
    return best.flatMap(reply -> whyLeave(reply, view)).map(Leave::new);
  }

  /** Pekko goes on trying by itself, and each new Join discards the answers under way. */
  private Optional<Step> join(JoinReply voter) {
    boolean hadItsTime = joining.isEmpty() || lasting.holds("join " + joining, Formation.SETTLING);
    if (!hadItsTime || joining.equals(Optional.of(voter.from()))) {
      return Optional.empty();
    }
    joining = Optional.of(voter.from());
    return Optional.of(new Join(List.of(voter.from().address())));
  }

  private Optional<String> whyLeave(JoinReply voter, View view) {
    if (voter.refusal().isPresent()) {
      return voter.refusal();
    }
    Duration wait = view.cluster().contains(voter.from()) ? GOSSIP : Formation.SETTLING;
    return !voter.counts() && lasting.holds("outside for " + wait, wait)
        ? Optional.of("the cluster of " + voter.from().address() + " does not have it")
        : Optional.empty();
  }
}
