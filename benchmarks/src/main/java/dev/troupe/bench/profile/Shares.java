package dev.troupe.bench.profile;

import dev.troupe.bench.result.TextTable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The samples of each work and system, by {@link Part}. */
final class Shares {
  private final Map<List<String>, Map<Part, Long>> samples = new LinkedHashMap<>();
  private final Set<Part> seen = EnumSet.noneOf(Part.class);

  /** Each line is a stack, a blank and its number of samples. */
  void add(String work, String system, List<String> lines) {
    for (String line : lines) {
      int blank = line.lastIndexOf(' ');
      // That thread writes the profile itself.
      if (blank > 0 && !line.startsWith("[Attach Listener")) {
        Part part = Part.of(line.substring(0, blank));
        seen.add(part);
        samples
            .computeIfAbsent(List.of(work, system), row -> new EnumMap<>(Part.class))
            .merge(part, Long.valueOf(line.substring(blank + 1)), Long::sum);
      }
    }
  }

  String table() {
    List<String> heads = new ArrayList<>(List.of("work", "system", "samples"));
    seen.forEach(part -> heads.add(part.title));
    TextTable table = new TextTable(heads.toArray(String[]::new));
    samples.forEach((row, parts) -> table.row(cells(row, parts)));
    return seen.contains(Part.KERNEL)
        ? table.toString()
        : table + "\nNo sample shows the kernel: see sysctl kernel.perf_event_paranoid.";
  }

  private String[] cells(List<String> row, Map<Part, Long> parts) {
    double all = parts.values().stream().mapToDouble(Long::doubleValue).sum();
    List<String> cells = new ArrayList<>(row);
    cells.add(TextTable.number(all, 0));
    seen.forEach(part -> cells.add(Math.round(100 * parts.getOrDefault(part, 0L) / all) + " %"));
    return cells.toArray(String[]::new);
  }
}
