package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.raft.Configuration;
import dev.troupe.raft.transport.MemberAddresses;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides at which addresses a node has the voters, as pure functions. Only a voter's own claim
 * raises its generation ({@link ClaimRules}); the other nodes follow the highest one.
 */
final class AddressRules {
  private record Place(String address, long generation) {
    static Place in(KnownVoters view, String name) {
      return new Place(view.voters().get(name), view.generation(name));
    }
  }

  private AddressRules() {}

  /**
   * Returns the next view with each voter at its latest address.
   *
   * @param next has the voters' names, and addresses from the log for those that nobody knows
   */
  static KnownVoters follow(KnownVoters before, KnownVoters next, Survey survey) {
    if (next.isProposal()) {
      return next;
    }
    Report own = survey.own();
    // A copy of the whole cluster makes claims too, which must not move the original's voters.
    List<Report> heard =
        survey.reports().stream()
            .filter(it -> !it.equals(own) && !it.known().isProposal())
            .filter(it -> own.cluster().contains(it.address()) || isUnplaced(before, own))
            .sorted(Comparator.comparing(Report::known, KnownVoters.BEST_FIRST))
            .toList();
    KnownVoters placed = next;
    for (String name : next.voters().keySet()) {
      Place latest =
          places(name, before, own, heard)
              .reduce((first, other) -> other.generation() > first.generation() ? other : first)
              .orElse(Place.in(next, name));
      placed = placed.at(name, latest.address(), latest.generation());
    }
    return placed;
  }

  private static boolean isUnplaced(KnownVoters view, Report own) {
    return view.isProposal() || view.hasElsewhere(own.name(), own.address());
  }

  /** The most trusted first: by the voter's own word, by this node's view, by the others' views. */
  private static Stream<Place> places(
      String name, KnownVoters before, Report own, List<Report> heard) {
    Stream<KnownVoters> itself =
        heard.stream()
            .filter(it -> it.name().equals(name) && !name.equals(own.name()) && !it.isMoving())
            .sorted(Comparator.comparing(it -> before.hasElsewhere(name, it.address())))
            .map(Report::known);
    return Stream.of(itself, Stream.of(before), heard.stream().map(Report::known))
        .flatMap(views -> views)
        .filter(view -> !view.isProposal() && view.voters().containsKey(name))
        .map(view -> Place.in(view, name));
  }

  /** A node that has a voter's name and not its place counts as silent. */
  static Survey withoutNamesakes(KnownVoters view, Survey survey) {
    return survey.with(
        survey.reports().stream()
            .filter(it -> it.equals(survey.own()) || !view.hasElsewhere(it.name(), it.address()))
            .toList());
  }

  /** Raft's messages do not name their receiver, so none goes to an address that another has. */
  static Map<String, String> routes(KnownVoters view, List<Report> reports) {
    Map<String, String> routes = new TreeMap<>(view.isProposal() ? Map.of() : view.voters());
    routes.replaceAll(
        (name, address) ->
            reports.stream().anyMatch(it -> it.address().equals(address) && !it.name().equals(name))
                ? MemberAddresses.NOWHERE
                : address);
    return routes;
  }

  /** The configuration with the view's addresses, for those who read only the log. */
  static Configuration logged(KnownVoters view, Configuration now) {
    if (now.isJoint() || view.isProposal()) {
      return now;
    }
    SortedMap<String, String> voters = new TreeMap<>(now.voters());
    voters.replaceAll((name, address) -> view.voters().getOrDefault(name, address));
    return Configuration.of(voters, now.learners());
  }
}
