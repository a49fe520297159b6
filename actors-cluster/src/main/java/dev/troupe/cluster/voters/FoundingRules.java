package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.cluster.voters.VoterProtocol.Stage;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides whether a member without a log may found its group, as pure functions. */
final class FoundingRules {
  private FoundingRules() {}

  /** The first voters of a new group: those with which another node has begun, or the cluster's. */
  static SortedMap<String, String> founders(String group, KnownVoters view, Survey survey) {
    return survey
        .running(group)
        .filter(it -> it.has(group, Stage.FOUNDING))
        .map(it -> it.groups().get(group).members().voters())
        .findFirst()
        .orElse(view.voters());
  }

  /**
   * Why this node must not found the group now; empty if it may.
   *
   * @param seeds if all of them answer, the node knows its cluster before it has joined; without
   *     any, the voters take their place
   * @param rivals nodes that have lately asked this one, and may act on its answer
   * @param plain bystanders that have had their time to start Troupe
   */
  static Optional<String> obstacle(
      String group,
      KnownVoters view,
      Survey survey,
      Set<String> seeds,
      Set<String> rivals,
      Set<String> plain) {
    return ofLogs(group, survey)
        .or(() -> ofSeeds(survey, seeds, plain))
        .or(() -> ofCluster(survey, rivals))
        .or(() -> ofFounders(group, view, survey, plain));
  }

  private static Optional<String> ofLogs(String group, Survey survey) {
    return survey
        .running(group)
        .filter(it -> it.has(group, Stage.LOGGED) || it.has(group, Stage.UNKNOWN))
        .findFirst()
        .map(it -> it.name() + " may have its log, and no leader has taken this node in");
  }

  private static Optional<String> ofSeeds(Survey survey, Set<String> seeds, Set<String> plain) {
    Set<String> awaited =
        new TreeSet<>(seeds.isEmpty() ? survey.own().known().voters().values() : seeds);
    awaited.removeIf(it -> survey.hasReport(it) || plain.contains(it));
    return survey.own().cluster().isEmpty() && !awaited.isEmpty()
        ? Optional.of(
            "this node has not joined a Pekko cluster, and %s may have its log. If they have none, start them or set troupe.cluster.ask-before-founding = off"
                .formatted(awaited))
        : Optional.empty();
  }

  private static Optional<String> ofCluster(Survey survey, Set<String> rivals) {
    Set<String> silent = new TreeSet<>(survey.silent());
    rivals.stream().filter(it -> !survey.hasReport(it)).forEach(silent::add);
    if (!silent.isEmpty()) {
      return Optional.of(silent + " do not answer or run an earlier release, and may have its log");
    }
    return survey.groupsAgree()
        ? Optional.empty()
        : Optional.of("a change of the voters has reached only some groups");
  }

  private static Optional<String> ofFounders(
      String group, KnownVoters view, Survey survey, Set<String> plain) {
    SortedMap<String, String> founders = founders(group, view, survey);
    Report own = survey.own();
    if (!own.address().equals(founders.get(own.name())) || (view.isProposal() && !own.mayFound())) {
      return Optional.of("this node waits for the voters " + founders.keySet());
    }
    SortedMap<String, String> missing = new TreeMap<>(founders);
    survey.running(group).forEach(it -> missing.remove(it.name()));
    // A member that has not opened its folder yet cannot tell what it has.
    boolean unopened =
        missing.values().stream()
            .anyMatch(it -> survey.bystanders().contains(it) && !plain.contains(it));
    int dispensable = unopened || view.groups().contains(group) ? 0 : (founders.size() - 1) / 2;
    return missing.size() > dispensable
        ? Optional.of("the voters " + missing.keySet() + " have not started it")
        : Optional.empty();
  }
}
