package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The list of the paper's rules in paper-rules.txt names tests that are there. */
class PaperTableTest {

  private static final List<Path> FOLDERS =
      List.of(
          Path.of("src/test/java/dev/troupe/raft"), Path.of("../src/test/java/dev/troupe/raft"));

  private static final Pattern HEADING = Pattern.compile("(Figure|Section) ([0-9.]+): .+");
  private static final Pattern ITEM = Pattern.compile("  (\\w+Test)#(\\w+)(?:: .+)?");

  @Test
  void eachTestThatTheTableNamesIsThereAndNamesItsSection() throws IOException {
    List<String> lines = lines();
    assertThat(lines).hasSizeGreaterThan(100);
    String section = "";
    for (String line : lines) {
      Matcher heading = HEADING.matcher(line);
      if (heading.matches()) {
        section = section(heading);
      } else {
        Matcher item = ITEM.matcher(line);
        assertThat(item.matches()).as("a section or a test: %s", line).isTrue();
        assertThat(source(item.group(1))).as(line).containsPattern(test(item.group(2)));
        assertThat(item.group(2)).as(line).containsPattern(section);
      }
    }
  }

  /** A method that is run: its annotations, with what these have in brackets, stand before it. */
  private static String test(String method) {
    return "@(Parameterized)?Test\\b[^;]*?\\svoid " + method + "\\(";
  }

  /** Rules of a figure may be named by their section; figures within a section by themselves. */
  private static String section(Matcher heading) {
    String number = heading.group(2).replace('.', '_');
    return heading.group(1).equals("Section")
        ? "_(" + number + "|figure_[78])"
        : "_(figure_" + number + (number.equals("2") ? "|5_)" : "|7|5_5)");
  }

  private static List<String> lines() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/paper-rules.txt")).stream()
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }

  private static String source(String test) throws IOException {
    for (Path folder : FOLDERS) {
      try (Stream<Path> files = Files.walk(folder)) {
        Optional<Path> file = files.filter(it -> it.endsWith(test + ".java")).findFirst();
        if (file.isPresent()) {
          return Files.readString(file.get());
        }
      }
    }
    throw new AssertionError("there is no " + test);
  }
}
