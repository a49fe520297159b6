package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.GroupReport;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.raft.Configuration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Decides who votes and who learns in the cluster's groups, as pure functions. */
final class VoterRules {
  private VoterRules() {}

  /** The voters by the groups' leaders, or else by the best view that any node has. */
  static KnownVoters view(KnownVoters own, Survey survey) {
    Stream<KnownVoters> told =
        survey.reports().stream()
            .filter(it -> it.mayFound() || !it.known().isProposal())
            .map(Report::known);
    KnownVoters best =
        Stream.concat(Stream.of(own).filter(it -> !it.isProposal()), told)
            .min(KnownVoters.BEST_FIRST)
            .orElse(own);
    SortedMap<String, GroupReport> led = survey.led();
    led.values().removeIf(GroupReport::dependent);
    Set<String> groups = new TreeSet<>(own.groups());
    groups.addAll(led.keySet());
    survey.reports().forEach(it -> groups.addAll(it.known().groups()));
    Set<String> lineage = LineageRules.of(own, survey.own());
    survey.reports().forEach(it -> lineage.addAll(LineageRules.of(it)));
    if (led.isEmpty() || !survey.groupsAgree()) {
      return new KnownVoters(
          best.epoch(), best.voters(), groups, lineage, own.met(), own.generations());
    }
    SortedMap<String, String> logged = led.get(led.firstKey()).members().voters();
    boolean same = !best.isProposal() && logged.keySet().equals(best.voters().keySet());
    // The logs learn of a move later than the views.
    return new KnownVoters(
            best.epoch() + (same ? 0 : 1), logged, groups, lineage, own.met(), own.generations())
        .at(best.isProposal() ? Map.of() : best.voters());
  }

  /**
   * Each further member of the cluster that has started the group learns, so that it can serve its
   * clients. A new node chooses its lineage first, or two leaders might both take it in.
   */
  static Configuration withLearners(String group, Configuration now, Survey survey) {
    Set<String> cluster = survey.cluster();
    if (now.isJoint() || survey.own().cluster().isEmpty()) {
      return now;
    }
    SortedMap<String, String> learners = new TreeMap<>(now.learners());
    learners.values().retainAll(cluster);
    survey
        .running(group)
        .filter(it -> cluster.contains(it.address()))
        .filter(it -> !now.isMember(it.name()) && !now.members().containsValue(it.address()))
        .filter(it -> !LineageRules.of(it).isEmpty())
        .filter(it -> !isOfAnotherGroup(group, it, survey))
        .forEach(it -> learners.put(it.name(), it.address()));
    return Configuration.of(now.voters(), learners);
  }

  /**
   * Logs that were founded apart have different entries under one index and term, and must not be
   * joined.
   */
  private static boolean isOfAnotherGroup(String group, Report node, Survey survey) {
    return survey
        .running(group)
        .filter(it -> !it.equals(survey.own()))
        .map(it -> it.groups().get(group))
        .anyMatch(it -> it.leads() > 0 && it.members().isMember(node.name()));
  }

  /** A removed voter stays a learner for as long as it is in the cluster. */
  static Configuration edited(Configuration now, Map<String, String> added, Set<String> removed) {
    SortedMap<String, String> voters = new TreeMap<>(now.voters());
    voters.keySet().removeAll(removed);
    voters.putAll(added);
    SortedMap<String, String> learners = now.members();
    learners.keySet().removeAll(voters.keySet());
    return Configuration.of(voters, learners);
  }
}
