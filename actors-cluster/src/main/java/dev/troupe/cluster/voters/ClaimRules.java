package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.Report;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether a node holds the voter's name that it has, as pure functions. A node at a new
 * address takes the next generation once the former process is gone. A living voter refutes a claim
 * by taking that generation itself, as in SWIM, so that the claimant's folder is out of date for
 * good.
 *
 * @param namedHere the settings have this voter at this node's address. It then asks its former
 *     address only within its Pekko cluster, so that a copy of a whole cluster can run
 */
record ClaimRules(boolean namedHere) {
  sealed interface Claim {}

  /** The node is where its view has it, or is no voter. */
  record Holds() implements Claim {}

  /** The node must write this view to its folder before anybody hears of it. */
  record Takes(KnownVoters view, String why) implements Claim {}

  record Waits(String why) implements Claim {}

  record Loses(String why) implements Claim {}

  /** The nodes that a moving one asks, given the reports of its last round. */
  Set<String> whomToAsk(Report own, List<Report> last) {
    Set<String> all = new TreeSet<>(own.cluster());
    own.known()
        .voters()
        .forEach(
            (name, address) -> {
              if (!name.equals(own.name())) {
                all.add(address);
              }
            });
    all.addAll(formerAddresses(own.known(), own, last));
    return all;
  }

  /**
   * Judges the claim by one survey.
   *
   * @param plain bystanders that have had their time to start Troupe
   */
  Claim decide(KnownVoters before, Survey survey, Set<String> plain) {
    Report own = survey.own();
    String name = own.name();
    KnownVoters view = AddressRules.follow(before, before, survey);
    if (view.isProposal() || !view.voters().containsKey(name)) {
      return new Holds();
    } else if (!view.hasElsewhere(name, own.address())) {
      return refute(view, survey);
    } else if (view.generation(name) > before.generation(name)) {
      return new Loses(
          "the voter %s is at %s, and this is not its folder, or an older copy"
              .formatted(name, view.voters().get(name)));
    }
    return ofNamesakes(survey)
        .or(() -> ofCluster(view, survey))
        .or(() -> ofFormer(view, survey, plain))
        .<Claim>map(Waits::new)
        .orElseGet(() -> next(view, own, "it has moved from " + view.voters().get(name)));
  }

  /** Of two that have taken one generation without hearing each other, the lower address stays. */
  private static Claim refute(KnownVoters view, Survey survey) {
    Report own = survey.own();
    long generation = view.generation(own.name());
    return namesakes(survey)
        .filter(it -> !it.known().isProposal() && it.known().generation(it.name()) == generation)
        .filter(
            it -> it.isMoving() || (generation > 0 && own.address().compareTo(it.address()) < 0))
        .findFirst()
        .<Claim>map(
            it -> next(view, own, "it refuses a second member of its name at " + it.address()))
        .orElseGet(Holds::new);
  }

  private static Takes next(KnownVoters view, Report own, String why) {
    return new Takes(view.at(own.name(), own.address(), view.generation(own.name()) + 1), why);
  }

  private static Stream<Report> namesakes(Survey survey) {
    Report own = survey.own();
    return survey.reports().stream().filter(it -> it.name().equals(own.name()) && !it.equals(own));
  }

  private static Optional<String> ofNamesakes(Survey survey) {
    return namesakes(survey)
        .findFirst()
        .map(it -> "another member of that name runs at " + it.address() + "; stop one of them");
  }

  /** Any member may be a namesake, or know of a later generation. */
  private static Optional<String> ofCluster(KnownVoters view, Survey survey) {
    Report own = survey.own();
    if (own.cluster().isEmpty()) {
      return Optional.of("it has not joined a Pekko cluster");
    }
    Set<String> voters = VoterRules.view(view, survey).voters().keySet();
    Set<String> missing = new TreeSet<>(voters);
    for (Report other : survey.reports()) {
      if (other.cluster().contains(own.address())) {
        missing.remove(other.name());
      } else if (voters.contains(other.name()) && !other.cluster().isEmpty()) {
        return Optional.of("the Pekko cluster of the voter " + other.name() + " lacks it");
      }
    }
    if (2 * missing.size() >= voters.size()) {
      return Optional.of(
          "no majority of the voters is in its Pekko cluster, which lacks " + missing);
    }
    Set<String> unasked = new TreeSet<>(survey.silent());
    unasked.removeAll(survey.unanswered());
    return unasked.isEmpty() ? Optional.empty() : Optional.of("it has not asked " + unasked);
  }

  private Optional<String> ofFormer(KnownVoters view, Survey survey, Set<String> plain) {
    return formerAddresses(view, survey.own(), survey.reports()).stream()
        .filter(it -> !survey.hasReport(it) && !plain.contains(it) && !survey.closed().contains(it))
        .filter(it -> survey.cluster().contains(it) || !survey.unanswered().contains(it))
        .findFirst()
        .map(it -> "the voter may still run at " + it + "; stop it, or down that member");
  }

  private Set<String> formerAddresses(KnownVoters view, Report own, List<Report> reports) {
    Set<String> all = new TreeSet<>();
    reports.stream()
        .filter(
            it ->
                !it.name().equals(own.name()) && it.known().hasElsewhere(own.name(), own.address()))
        .forEach(it -> all.add(it.known().voters().get(own.name())));
    String last = view.voters().get(own.name());
    if (!namedHere || own.cluster().contains(last)) {
      all.add(last);
    }
    return all;
  }
}
