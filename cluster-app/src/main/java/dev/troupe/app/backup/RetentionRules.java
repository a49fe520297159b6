package dev.troupe.app.backup;

import dev.troupe.app.backup.Manifest.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which generations stay. No series of failed or empty backups displaces the good one. */
final class RetentionRules {
  private record Copy(int generation, int cluster, Part part) {}

  private RetentionRules() {}

  /** Takes the manifests by the numbers of their generations, and returns the numbers that stay. */
  static Set<Integer> kept(NavigableMap<Integer, Manifest> all, int keep) {
    Map<String, List<Copy>> byService = new TreeMap<>();
    all.descendingMap()
        .forEach(
            (number, manifest) ->
                manifest
                    .services()
                    .forEach(
                        (service, part) ->
                            byService
                                .computeIfAbsent(service, none -> new ArrayList<>())
                                .add(new Copy(number, manifest.cluster(), part))));
    Set<Integer> kept = new TreeSet<>();
    // One that is too damaged to be counted is the operator's to give up.
    all.keySet().stream().filter(number -> all.get(number).services().isEmpty()).forEach(kept::add);
    for (List<Copy> copies : byService.values()) {
      copies.stream().limit(keep).forEach(copy -> kept.add(copy.generation()));
      copies.stream().collect(Collectors.groupingBy(Copy::cluster)).values().stream()
          .flatMap(RetentionRules::irreplaceable)
          .forEach(copy -> kept.add(copy.generation()));
    }
    return kept;
  }

  /** Of one service of one cluster, given the newest first. */
  private static Stream<Copy> irreplaceable(List<Copy> copies) {
    // Each has more than twice the count of the one before, so they are few.
    List<Copy> kept = new ArrayList<>(List.of(copies.get(0)));
    for (Copy older : copies) {
      if (hasShrunk(older.part().count(), kept.get(kept.size() - 1).part().count())) {
        kept.add(older);
      }
    }
    return Stream.concat(
        kept.stream(), copies.stream().filter(copy -> copy.part().lacking() == 0).limit(1));
  }

  static boolean hasShrunk(long before, long now) {
    return 2 * now < before;
  }
}
