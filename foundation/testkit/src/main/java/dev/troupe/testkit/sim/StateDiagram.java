package dev.troupe.testkit.sim;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.annotation.InternalApi;

/** Reads a page's Mermaid state diagram, so that a test can compare it with what the code does. */
@InternalApi
public final class StateDiagram {
  private static final Pattern DIAGRAM =
      Pattern.compile(
          "(?s)```mermaid\\R---\\Rtitle: ([^\\r\\n]+)\\R---\\RstateDiagram-v2\\R(.*?)```");
  private static final Pattern ARROW =
      Pattern.compile("\\h*(\\w+|\\[\\*])\\h*-->\\h*(\\w+|\\[\\*])\\h*(?::.*)?");

  private StateDiagram() {}

  /**
   * The arrows of the diagram with this title, each as {@code "From --> To"} without its label.
   *
   * @throws IllegalArgumentException if there is no such diagram, or an arrow cannot be read
   */
  public static SortedSet<String> arrows(Path page, String title) throws IOException {
    MatchResult diagram =
        DIAGRAM
            .matcher(Files.readString(page))
            .results()
            .filter(found -> found.group(1).equals(title))
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException(page + " has no state diagram '" + title + "'"));
    SortedSet<String> arrows = new TreeSet<>();
    for (String line : diagram.group(2).lines().filter(text -> text.contains("->")).toList()) {
      Matcher arrow = ARROW.matcher(line);
      if (!arrow.matches()) {
        throw new IllegalArgumentException(page + ": cannot read the arrow '" + line.strip() + "'");
      }
      arrows.add(arrow.group(1) + " --> " + arrow.group(2));
    }
    return arrows;
  }
}
