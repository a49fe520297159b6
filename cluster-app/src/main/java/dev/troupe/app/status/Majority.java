package dev.troupe.app.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Whether a group has the majority that it needs, and how much of it to spare.
 *
 * @param away voters that are not there
 * @param voters how many there are
 * @param mayFail how many of those that are there may fail too before nothing can be written; less
 *     than 0 if nothing can be already
 */
public record Majority(SortedSet<String> away, int voters, int mayFail) {

  /** Keeps the names as they are now. */
  public Majority {
    away = Collections.unmodifiableSortedSet(new TreeSet<>(away));
  }

  /**
   * Of a joint configuration both halves need one (§6).
   *
   * @param group has {@code voters} and {@code outgoing}, by name
   * @param silent members that are not there, voters or not
   */
  public static Majority of(JsonNode group, Set<String> silent) {
    TreeSet<String> all = new TreeSet<>();
    int mayFail = Integer.MAX_VALUE;
    for (String half : List.of("voters", "outgoing")) {
      TreeSet<String> names = new TreeSet<>();
      group.path(half).fieldNames().forEachRemaining(names::add);
      if (!names.isEmpty()) {
        long there = names.stream().filter(name -> !silent.contains(name)).count();
        mayFail = Math.min(mayFail, (int) there - (names.size() / 2 + 1));
      }
      all.addAll(names);
    }
    int voters = all.size();
    all.retainAll(silent);
    return new Majority(all, voters, voters == 0 ? 0 : mayFail);
  }

  /** The same for people, in a line. */
  public String words() {
    if (voters == 1 && away.isEmpty()) {
      return "The only voter is there: while it is away, nothing can be written";
    }
    String there =
        away.isEmpty()
            ? "All %s voters are there: ".formatted(voters)
            : "AWAY: %s, of %s voters: ".formatted(String.join(", ", away), voters);
    if (mayFail < 0) {
      return there
          + "no majority, so nothing can be written until %s more are there".formatted(-mayFail);
    }
    String more = away.isEmpty() ? "" : " more";
    return there
        + (mayFail == 0
            ? "none%s may fail, or nothing can be written".formatted(more)
            : "%s%s may fail".formatted(mayFail, more));
  }
}
