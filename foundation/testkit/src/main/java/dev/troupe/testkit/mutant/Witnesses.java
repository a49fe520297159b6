package dev.troupe.testkit.mutant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The steps of a {@link Probe} that are known to notice a mistake. They are tried alone first,
 * which takes seconds where all steps before them would take minutes.
 *
 * @param names of test classes, or of simulations with an optional "@SEED"; none for all steps
 */
record Witnesses(List<String> names) {

  static final Witnesses ANY = new Witnesses(List.of());

  private static final String PROPERTY = "mutants.witnesses";

  /** Reads the lines "! name, name" of a list, by the names of their mistakes. */
  static Map<String, Witnesses> read(List<String> lines) {
    Map<String, Witnesses> all = new HashMap<>();
    String mistake = "";
    for (String line : lines) {
      if (line.startsWith("# ")) {
        mistake = line.substring(2);
      } else if (line.startsWith("! ")) {
        all.put(mistake, parse(line.substring(2)));
      }
    }
    return all;
  }

  static Witnesses ofThisJvm() {
    return parse(System.getProperty(PROPERTY, ""));
  }

  private static Witnesses parse(String text) {
    return text.isBlank() ? ANY : new Witnesses(List.of(text.strip().split(", *")));
  }

  /** A run of a few steps ends before C2 would pay. */
  List<String> jvmOptions() {
    return names.isEmpty()
        ? List.of()
        : List.of("-D" + PROPERTY + "=" + String.join(",", names), "-XX:TieredStopAtLevel=1");
  }

  boolean includeSeed(String simulation, long seed) {
    return names.isEmpty() || names.contains(simulation) || names.contains(simulation + "@" + seed);
  }

  boolean includeTest(String className) {
    return names.isEmpty() || names.stream().anyMatch(name -> className.endsWith("." + name));
  }
}
