package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.library.cycle_detection.Cycle;
import com.tngtech.archunit.library.cycle_detection.CycleDetector;
import com.tngtech.archunit.library.cycle_detection.Cycles;
import com.tngtech.archunit.library.cycle_detection.Edge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the source files that import each other, directly or through others. Loops that share a
 * file are one circle. A qualified name in the code counts as an import, but the simple name of a
 * class in the same package does not: the states of an actor name each other.
 *
 * <p>It reads sources, because class files show neither imports nor the use of a constant.
 */
final class Circles {
  private static final String SOURCES = "/src/main/java/dev/troupe/";
  private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(/\\*|\\*|//).*");
  private static final Pattern NAME =
      Pattern.compile("(?<!\")\\bdev\\.troupe\\.((?:[a-z]\\w*\\.)*[A-Z]\\w*)");

  private Circles() {}

  /** Each circle among the main sources, as the names of its classes below {@code dev.troupe}. */
  static List<Set<String>> among(List<Path> files) throws IOException {
    Map<String, Path> classes = new TreeMap<>();
    for (Path file : files) {
      String path = file.toString();
      if (path.contains(SOURCES) && path.endsWith(".java")) {
        int start = path.lastIndexOf(SOURCES) + SOURCES.length();
        classes.put(path.substring(start, path.lastIndexOf('.')).replace('/', '.'), file);
      }
    }
    Cycles<Edge<String>> loops = CycleDetector.detectCycles(classes.keySet(), imports(classes));
    assertThat(loops.maxNumberOfCyclesReached()).as("too many loops: %s", loops).isFalse();
    List<Set<String>> circles = new ArrayList<>();
    for (Cycle<Edge<String>> loop : loops) {
      Set<String> circle = new TreeSet<>();
      loop.getEdges().forEach(edge -> circle.add(edge.getOrigin()));
      List<Set<String>> touched =
          circles.stream().filter(other -> !Collections.disjoint(other, circle)).toList();
      circles.removeAll(touched);
      touched.forEach(circle::addAll);
      circles.add(circle);
    }
    return circles;
  }

  private static List<Edge<String>> imports(Map<String, Path> classes) throws IOException {
    List<Edge<String>> imports = new ArrayList<>();
    for (Map.Entry<String, Path> from : classes.entrySet()) {
      String code = COMMENT.matcher(Files.readString(from.getValue())).replaceAll("");
      NAME.matcher(code)
          .results()
          .map(name -> name.group(1))
          .distinct()
          .filter(to -> classes.containsKey(to) && !to.equals(from.getKey()))
          .forEach(to -> imports.add(Edge.create(from.getKey(), to)));
    }
    return imports;
  }
}
