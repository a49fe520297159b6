package dev.troupe.shards.controller;

import dev.troupe.shards.Shards;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Spreads shards over groups (lab 4A). */
public final class BalanceRules {
  private BalanceRules() {}

  /**
   * No two groups differ by more than one shard. The fewest shards move, as the larger shares go to
   * the groups that have most, and a group gives up only what is beyond its share.
   */
  public static List<String> balance(List<String> owners, List<String> groups) {
    List<String> fullestFirst = new ArrayList<>(groups);
    fullestFirst.sort(Comparator.comparingInt(group -> -Collections.frequency(owners, group)));
    List<String> vacancies = new ArrayList<>();
    for (int i = 0; i < groups.size(); i++) {
      int share = owners.size() / groups.size() + (i < owners.size() % groups.size() ? 1 : 0);
      vacancies.addAll(Collections.nCopies(share, fullestFirst.get(i)));
    }
    List<String> next = new ArrayList<>();
    owners.forEach(owner -> next.add(vacancies.remove(owner) ? owner : null));
    next.replaceAll(owner -> owner == null ? vacancies.remove(0) : owner);
    return next;
  }

  /** Why these are no names of groups. */
  public static Optional<String> objection(List<String> groups, int max) {
    List<String> names = IntStream.rangeClosed(1, max).mapToObj(Shards::group).toList();
    if (groups.isEmpty()) {
      return Optional.of("name at least one group");
    }
    return groups.stream()
        .filter(group -> !names.contains(group))
        .findFirst()
        .map(
            group ->
                "'" + group + "' is no group: their names are kv, and kv2 to " + Shards.group(max));
  }
}
