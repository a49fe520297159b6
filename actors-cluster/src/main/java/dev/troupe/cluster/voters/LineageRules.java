package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.Report;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Recognizes nodes whose groups were founded apart, as pure functions. Nodes belong together if
 * they know of a common voter, present or former.
 */
final class LineageRules {
  private LineageRules() {}

  /** The voters by a node's view and logs; none while it belongs to nobody. */
  static Set<String> of(Report node) {
    return of(node.known(), node);
  }

  static Set<String> of(KnownVoters known, Report node) {
    Set<String> all = new TreeSet<>(known.lineage());
    if (!known.isProposal()) {
      all.addAll(known.voters().keySet());
    }
    node.groups().values().stream()
        .filter(it -> !it.dependent())
        .forEach(it -> all.addAll(it.members().allVoters()));
    return all;
  }

  /** Nodes of another lineage then count as silent, so no group is founded beside them either. */
  static Survey withoutForeign(KnownVoters known, Survey survey) {
    Set<String> own = of(known, survey.own());
    Set<String> chosen = own.isEmpty() ? choose(known, survey) : own;
    List<Report> related =
        survey.reports().stream()
            .filter(
                it ->
                    it.equals(survey.own())
                        || of(it).isEmpty()
                        || !Collections.disjoint(chosen, of(it)))
            .toList();
    return survey.with(related);
  }

  /** A new node takes one lineage, or it would link two. It prefers one that its settings name. */
  private static Set<String> choose(KnownVoters proposal, Survey survey) {
    return survey.reports().stream()
        .filter(it -> !of(it).isEmpty())
        .min(
            Comparator.comparing(
                    (Report it) -> Collections.disjoint(of(it), proposal.voters().keySet()))
                .thenComparing(Report::known, KnownVoters.BEST_FIRST))
        .map(LineageRules::of)
        .orElse(Set.of());
  }
}
