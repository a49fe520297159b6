package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.cluster.voters.VoterProtocol.Stage;
import dev.troupe.raft.Configuration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a member without a log may found its group, as pure functions.
 *
 * @param seeds if all of them answer, the node knows its cluster before it has joined
 * @param named the settings name the first voters, so they need no other seed that is down
 * @param byMajority the settings let a majority of empty folders do without the other voters
 */
record FoundingRules(Set<String> seeds, boolean named, boolean byMajority) {

  /**
   * The outcome of a survey.
   *
   * @param founded the first voters of each group that this node founds now
   * @param obstacles why each other group without a log waits
   */
  record Decision(
      KnownVoters known,
      Map<String, SortedMap<String, String>> founded,
      Map<String, String> obstacles) {}

  /** The nodes that a founder asks, beside those of which it has heard from others. */
  Set<String> whomToAsk(Report own) {
    Set<String> all = new TreeSet<>(own.known().voters().values());
    all.addAll(own.cluster().isEmpty() ? seeds : own.cluster());
    return all;
  }

  /** The last two parameters are those of {@link #obstacle}. */
  Decision decide(KnownVoters before, Survey survey, Set<String> rivals, Set<String> plain) {
    KnownVoters view = VoterRules.view(before, survey);
    Map<String, SortedMap<String, String>> founded = new TreeMap<>();
    Map<String, String> obstacles = new TreeMap<>();
    for (String group : survey.own().emptyGroups()) {
      obstacle(group, view, survey, rivals, plain)
          .or(() -> ofProposals(before, view, survey))
          .ifPresentOrElse(
              why -> obstacles.put(group, why),
              () -> founded.put(group, founders(group, view, survey)));
    }
    if (!view.isProposal() || !founded.isEmpty()) {
      return new Decision(view.decided(), founded, obstacles);
    }
    boolean adopts = proposes(survey.own()) && KnownVoters.BEST_FIRST.compare(view, before) < 0;
    return new Decision(adopts ? view : before, founded, obstacles);
  }

  private static boolean proposes(Report node) {
    return node.mayFound() && !node.emptyGroups().isEmpty();
  }

  /**
   * A node may still act on an earlier survey, which lacked the best proposal. So all adopt that
   * proposal before any acts on it.
   */
  private static Optional<String> ofProposals(KnownVoters own, KnownVoters view, Survey survey) {
    boolean differ =
        Stream.concat(
                Stream.of(own),
                survey.reports().stream().filter(FoundingRules::proposes).map(Report::known))
            .anyMatch(it -> !it.voters().keySet().equals(view.voters().keySet()));
    return view.isProposal() && differ
        ? Optional.of("not all members have adopted the voters " + view.voters().keySet())
        : Optional.empty();
  }

  /** The first voters of a new group: those with which another node has begun, or the cluster's. */
  private static SortedMap<String, String> founders(String group, KnownVoters view, Survey survey) {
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
   * @param rivals nodes that have lately asked this one, and may act on its answer
   * @param plain bystanders that have had their time to start Troupe
   */
  Optional<String> obstacle(
      String group, KnownVoters view, Survey survey, Set<String> rivals, Set<String> plain) {
    return ofLogs(group, survey)
        .or(() -> ofSeeds(survey, plain))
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

  private Optional<String> ofSeeds(Survey survey, Set<String> plain) {
    Set<String> awaited =
        new TreeSet<>(seeds.isEmpty() ? survey.own().known().voters().values() : seeds);
    awaited.removeIf(it -> survey.hasReport(it) || plain.contains(it));
    if (named) {
      awaited.retainAll(survey.bystanders());
    }
    return survey.own().cluster().isEmpty() && !awaited.isEmpty()
        ? Optional.of(
            "this node has not joined a Pekko cluster, and %s may have its log. If they have none, start them or name the voters in troupe.cluster.voters"
                .formatted(awaited))
        : Optional.empty();
  }

  private static Optional<String> ofCluster(Survey survey, Set<String> rivals) {
    Set<String> silent = new TreeSet<>(survey.silent());
    silent.addAll(survey.listening());
    rivals.stream().filter(it -> !survey.hasReport(it)).forEach(silent::add);
    if (!silent.isEmpty()) {
      return Optional.of(silent + " do not answer, and may have its log");
    }
    return survey.groupsAgree()
        ? Optional.empty()
        : Optional.of("a change of the voters has reached only some groups");
  }

  private Optional<String> ofFounders(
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
    boolean away =
        missing.values().stream().anyMatch(it -> !survey.hasReport(it) && !plain.contains(it));
    boolean mayHaveExisted =
        view.groups().contains(group) || (away && !byMajority && !remember(founders, survey));
    int dispensable = unopened || mayHaveExisted ? 0 : (founders.size() - 1) / 2;
    return missing.size() > dispensable
        ? Optional.of("the voters " + missing.keySet() + " have not started it")
        : Optional.empty();
  }

  /** A majority of the voters that has logs of other groups would have heard of this one. */
  private static boolean remember(SortedMap<String, String> voters, Survey survey) {
    Predicate<Report> hasLog =
        node -> node.groups().keySet().stream().anyMatch(it -> node.has(it, Stage.LOGGED));
    return Configuration.of(voters).isQuorum(it -> survey.named(it).filter(hasLog).isPresent());
  }
}
