package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.GroupReport;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import dev.troupe.cluster.voters.VoterProtocol.Stage;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A change of the voters, with the pure rules for when it may begin. */
record VoterChange(Set<String> added, Set<String> removed) {
  static final String ABANDONED = "troupe.cluster.abandoned-groups";

  /**
   * Catches a mistyped name, after which an operator would switch off a node that is still needed.
   */
  Handover namesMembers(Survey survey) {
    Set<String> names = new TreeSet<>(survey.addresses().keySet());
    survey.led().values().forEach(group -> names.addAll(group.members().members().keySet()));
    if (removed.stream().allMatch(it -> names.contains(it) || wasMember(it, survey))) {
      return Handover.DONE;
    }
    String why = removed + " is none of the members " + names;
    boolean isCertain =
        survey.silent().isEmpty()
            && !survey.led().isEmpty()
            && survey.led().keySet().equals(survey.groups());
    return isCertain ? Handover.refused(why) : Handover.waiting(why);
  }

  private static boolean wasMember(String name, Survey survey) {
    return survey.reports().stream()
        .map(Report::known)
        .anyMatch(it -> it.lineage().contains(name) || it.met().contains(name));
  }

  /**
   * Done if every group can make the change, so that it begins in all or in none. New voters would
   * found a group that was left out again, empty.
   *
   * @param abandoned groups that need not run
   */
  Handover mayBegin(Survey survey, Set<String> abandoned) {
    if (survey.groups().isEmpty()) {
      return Handover.waiting("no voter that runs a system answers");
    }
    Set<String> unstarted = new TreeSet<>();
    survey.reports().forEach(it -> unstarted.addAll(it.known().groups()));
    unstarted.removeAll(survey.groups());
    unstarted.removeAll(abandoned);
    if (!unstarted.isEmpty()) {
      return Handover.waiting(
          "no voter has started the groups %s: start them, or give up their data with %s"
              .formatted(unstarted, ABANDONED));
    }
    return Handover.firstObstacle(survey.groups().stream().map(group -> mayBegin(group, survey)));
  }

  private Handover mayBegin(String group, Survey survey) {
    GroupReport led = survey.led().get(group);
    if (led == null) {
      return Handover.waiting("the group " + group + " has no leader");
    }
    Set<String> there =
        survey
            .running(group)
            .filter(it -> it.has(group, Stage.LOGGED) && led.members().isMember(it.name()))
            .map(Report::name)
            .collect(Collectors.toSet());
    if (!there.containsAll(added)) {
      return Handover.waiting(
          "%s is no learner of the group %s. It must run all systems, and be a seed node or have troupe.replicated.joins = on; the members are %s"
              .formatted(added, group, survey.addresses().keySet()));
    }
    return new GroupVotes(group, led.members(), there).allow(added, removed);
  }

  /** Those of the new voters. */
  Map<String, String> addresses(Survey survey) {
    Map<String, String> all = survey.addresses();
    all.keySet().retainAll(added);
    return all;
  }
}
