package dev.troupe.cluster.voters;

import dev.troupe.cluster.voters.VoterProtocol.GroupReport;
import dev.troupe.cluster.voters.VoterProtocol.Report;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answers to one round of questions.
 *
 * @param reports with this node's own
 * @param bystanders the addresses of nodes that have answered, but make no reports
 * @param listening the addresses of nodes that have not answered, but whose port is open
 * @param unanswered the addresses at which this round has asked in vain
 * @param closed the addresses that refuse a connection, so that no process runs there
 */
record Survey(
    Report own,
    List<Report> reports,
    Set<String> bystanders,
    Set<String> listening,
    Set<String> unanswered,
    Set<String> closed) {

  Survey with(List<Report> some) {
    return new Survey(own, some, bystanders, listening, unanswered, closed);
  }

  Optional<Report> named(String name) {
    return reports.stream().filter(it -> it.name().equals(name)).findFirst();
  }

  boolean hasReport(String address) {
    return reports.stream().anyMatch(it -> it.address().equals(address));
  }

  /** The members of Pekko's cluster, as any of those who have answered see it. */
  Set<String> cluster() {
    return sorted(reports.stream().flatMap(it -> it.cluster().stream()));
  }

  /** The members of which nothing is known. */
  Set<String> silent() {
    return sorted(cluster().stream().filter(it -> !hasReport(it) && !bystanders.contains(it)));
  }

  Set<String> groups() {
    return sorted(reports.stream().flatMap(it -> it.groups().keySet().stream()));
  }

  /** The nodes that have started a member of the group. */
  Stream<Report> running(String group) {
    return reports.stream().filter(it -> it.groups().containsKey(group));
  }

  Optional<Report> leader(String group) {
    return running(group)
        .filter(it -> it.groups().get(group).leads() > 0)
        .max(Comparator.comparingLong(it -> it.groups().get(group).leads()));
  }

  /** The groups that have a leader, as their leaders see them. */
  SortedMap<String, GroupReport> led() {
    SortedMap<String, GroupReport> led = new TreeMap<>();
    for (String group : groups()) {
      leader(group).ifPresent(it -> led.put(group, it.groups().get(group)));
    }
    return led;
  }

  /** False during a change of the voters, and after one that has reached only some groups. */
  boolean groupsAgree() {
    return led().values().stream().noneMatch(it -> it.members().isJoint())
        && led().values().stream().map(it -> it.members().voters().keySet()).distinct().count()
            <= 1;
  }

  SortedMap<String, String> addresses() {
    SortedMap<String, String> all = new TreeMap<>();
    reports.forEach(it -> all.put(it.name(), it.address()));
    return all;
  }

  private static Set<String> sorted(Stream<String> all) {
    return all.collect(Collectors.toCollection(TreeSet::new));
  }
}
