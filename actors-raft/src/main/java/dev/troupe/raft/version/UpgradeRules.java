package dev.troupe.raft.version;

import dev.troupe.raft.version.Roster.Role;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * When the cluster version rises. A voter takes each step once all nodes that it awaits have taken
 * the one before, and any node follows a voter that has taken one of the last two:
 *
 * <ol>
 *   <li>It is <em>ready</em> when all offer the new version.
 *   <li>It raises its <em>floor</em> when all are ready, so also a node counts that only one voter
 *       knows of.
 *   <li>It raises the <em>version</em> when all have that floor. So no feature is used while any
 *       node could still go back, or pass the feature on to a node that has gone back.
 * </ol>
 *
 * <p>A majority of founders with empty folders takes all steps at once.
 */
final class UpgradeRules {
  /** The version of this program. */
  static final int PROGRAM = 7;

  /** The oldest that may run beside it. */
  static final int OLDEST = 6;

  /** Stands for all earlier ones: that of a folder which names none, and of a silent node. */
  static final int EARLIER = OLDEST - 1;

  /**
   * What a node knows of the others, by their addresses.
   *
   * @param settled whether the node has had the time to learn who belongs to its cluster
   */
  record View(Roster roster, Map<String, Standing> heard, boolean settled) {
    /**
     * The voters that a node without a vote knows of may all be replaced. Then any node's word
     * counts.
     */
    List<Standing> ofVoters() {
      List<Standing> known =
          roster.voters().keySet().stream().map(heard::get).filter(Objects::nonNull).toList();
      return known.isEmpty() && roster.role() == Role.FOLLOWER
          ? List.copyOf(heard.values())
          : known;
    }

    /**
     * A voter that has lost its disk may know only voters that are gone, too. It then follows the
     * nodes that know the version, and decides nothing before it knows the real voters.
     */
    View ofEmptyFolder() {
      Map<String, String> knowing = roster.all();
      knowing.keySet().removeIf(node -> !heard.containsKey(node) || heard.get(node).fresh());
      return ofVoters().isEmpty() && !knowing.isEmpty()
          ? new View(new Roster(roster.role(), knowing, roster.awaited()), heard, false)
          : this;
    }

    /** A voter that is not awaited counts too, while it is seen to run. */
    Stream<String> counted() {
      return roster.all().keySet().stream()
          .filter(node -> roster.awaited().containsKey(node) || heard.containsKey(node));
    }

    int min(int own, ToIntFunction<Standing> step) {
      return counted()
          .mapToInt(node -> heard.containsKey(node) ? step.applyAsInt(heard.get(node)) : EARLIER)
          .reduce(own, Math::min);
    }

    int greatest(int own, ToIntFunction<Standing> step) {
      return ofVoters().stream().mapToInt(step).reduce(own, Math::max);
    }
  }

  private UpgradeRules() {}

  /** The floor and the version must be on disk before anybody is told of them. */
  static Standing next(Standing own, View seen) {
    View view = own.fresh() ? seen.ofEmptyFolder() : seen;
    boolean fresh = own.fresh() && view.ofVoters().stream().allMatch(Standing::fresh);
    if (fresh && isFounding(view)) {
      int first =
          view.ofVoters().stream().mapToInt(Standing::offered).reduce(own.offered(), Math::min);
      return new Standing(own.offered(), first, first, first, false, PROGRAM);
    }
    int floor = Math.min(PROGRAM, view.greatest(own.floor(), Standing::floor));
    int version = Math.min(PROGRAM, view.greatest(own.version(), Standing::version));
    int ready = view.settled() ? own.offered() : EARLIER;
    if (view.roster().role() != Role.FOLLOWER) {
      boolean decides = view.settled() && !fresh;
      ready = decides ? view.min(ready, Standing::offered) : EARLIER;
      floor = decides ? Math.max(floor, view.min(ready, Standing::ready)) : floor;
      version = decides ? Math.max(version, view.min(floor, Standing::floor)) : version;
    }
    return new Standing(own.offered(), ready, floor, version, fresh, PROGRAM);
  }

  private static boolean isFounding(View view) {
    return view.roster().role() == Role.FOUNDER
        && 2 * (view.ofVoters().size() + 1) > view.roster().voters().size() + 1;
  }

  /** Names the other nodes for which the version waits, and why. */
  static List<String> obstacles(View view) {
    Map<String, String> nodes = view.roster().all();
    return (view.roster().role() == Role.FOLLOWER
            ? view.roster().voters().keySet().stream()
            : view.counted())
        .filter(
            node -> !view.heard().containsKey(node) || view.heard().get(node).offered() < PROGRAM)
        .map(node -> nodes.get(node) + obstacle(view.heard().get(node)))
        .sorted()
        .toList();
  }

  private static String obstacle(Standing other) {
    if (other == null) {
      return " has not told its version";
    }
    return other.program() < PROGRAM ? " runs an older Troupe" : " holds it";
  }

  /**
   * The oldest program that a node's Raft members may address. They use all features of {@link
   * #OLDEST}, which that program could pass on to earlier ones until the version has risen to it.
   */
  static int addressed(Standing own) {
    return own.floor() == OLDEST && own.version() == OLDEST ? OLDEST : PROGRAM;
  }

  /** Names a voter whose older program shows that the cluster is too far behind for this one. */
  static Optional<String> tooFarBehind(Standing own, View view) {
    return view.roster().voters().keySet().stream()
        .filter(node -> own.floor() < OLDEST && isBehind(view.heard().get(node)))
        .map(view.roster().voters()::get)
        .findFirst();
  }

  private static boolean isBehind(Standing other) {
    return other != null && other.program() < PROGRAM && !other.fresh() && other.floor() < OLDEST;
  }
}
