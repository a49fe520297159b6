package dev.troupe.shards.node;

import dev.troupe.raft.kv.KvUsage;
import dev.troupe.shards.Shards;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What follows from the voters' latest reports, for a node that forwards. */
final class VoterReports {
  /** A voter that is silent for longer is taken for dead. */
  static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

  private record Heard(StoreReport report, long nanos) {}

  private final Map<String, Heard> byName = new TreeMap<>();

  void add(StoreReport report, long now) {
    byName.put(report.name(), new Heard(report, now));
  }

  void forgetOld(long now) {
    byName.values().removeIf(heard -> now - heard.nanos() > FRESH_NANOS);
  }

  private Stream<StoreReport> all() {
    return byName.values().stream().map(Heard::report);
  }

  /** Only a voter's own word counts: so it is reachable. */
  Optional<StoreReport> leader(String group) {
    return all()
        .filter(report -> report.leads().containsKey(group))
        .max(Comparator.comparing(report -> report.leads().get(group)));
  }

  /** The groups that somebody leads. */
  SortedSet<String> groups() {
    return all()
        .flatMap(report -> report.leads().keySet().stream())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  Map<String, String> addresses() {
    return all().collect(Collectors.toMap(StoreReport::name, StoreReport::address));
  }

  /** Where those who answer have the members. */
  Stream<String> namedAddresses() {
    return all().flatMap(report -> report.members().members().values().stream());
  }

  /** Of the member with the least space, while every member holds all keys. */
  Optional<KvUsage.Figures> usage() {
    return leader(Shards.FIRST_GROUP)
        .flatMap(
            leader ->
                all()
                    .filter(report -> leader.members().isMember(report.name()))
                    .map(StoreReport::usage)
                    .min(Comparator.comparing(usage -> usage.maxBytes() - usage.bytes())));
  }

  /** Why a node with clients of these groups cannot serve all commands. */
  Optional<String> problem(Stream<String> groups) {
    Optional<StoreReport> first = leader(Shards.FIRST_GROUP);
    if (first.isEmpty()) {
      return Optional.of("no leader known" + (byName.isEmpty() ? ": no voter answers" : ""));
    }
    return groups
        .filter(group -> leader(group).isEmpty())
        .findFirst()
        .map(group -> "no leader known of the group " + group);
  }

  /** How far a voter has come with a group that it leads and is still loading. */
  Optional<String> loading() {
    return all().flatMap(report -> Stream.ofNullable(report.serving().loading())).findFirst();
  }
}
