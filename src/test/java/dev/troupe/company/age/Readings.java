package dev.troupe.company.age;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The figures after each round of a run, and their medians in each third of it. */
public final class Readings {

  private final int roundsInAThird;
  private final Map<Figure, SortedMap<Integer, Long>> byRound = new EnumMap<>(Figure.class);

  public Readings(int roundsInAThird) {
    this.roundsInAThird = roundsInAThird;
  }

  /** Rounds count from 0. */
  public void put(int round, Figure figure, long value) {
    byRound.computeIfAbsent(figure, none -> new TreeMap<>()).put(round, value);
  }

  /** The figures that are not flat. The first third is the node's to warm up. */
  public List<Figure> grown() {
    return byRound.keySet().stream()
        .filter(figure -> inThird(figure, 2) > figure.limitAfter(inThird(figure, 1)))
        .toList();
  }

  private long inThird(Figure figure, int third) {
    int first = third * roundsInAThird;
    return median(List.copyOf(byRound.get(figure).subMap(first, first + roundsInAThird).values()));
  }

  public static long median(List<Long> values) {
    List<Long> sorted = values.stream().sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  /** One line with all that was measured after a round. */
  public String line(int round) {
    List<String> cells = new ArrayList<>();
    byRound.forEach(
        (figure, values) -> {
          if (values.containsKey(round)) {
            cells.add(figure.title.strip() + " " + values.get(round));
          }
        });
    return "round " + (round + 1) + ": " + String.join("; ", cells);
  }

  public String table() {
    StringBuilder table =
        new StringBuilder(
            "%-22s%12s%12s%12s%12s%n"
                .formatted("median", "first", "second", "last third", "limit"));
    for (Figure figure : byRound.keySet()) {
      table.append(
          String.format(
              Locale.ROOT,
              "%-22s%,12d%,12d%,12d%,12d  %s%n",
              figure.title,
              inThird(figure, 0),
              inThird(figure, 1),
              inThird(figure, 2),
              figure.limitAfter(inThird(figure, 1)),
              grown().contains(figure) ? "GROWS" : "flat"));
    }
    return table.toString();
  }
}
