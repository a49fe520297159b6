package dev.troupe.company.guides;

import static java.util.stream.Collectors.joining;

import dev.troupe.company.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page of docs/guides, as the steps that its reader takes.
 *
 * <p>A block after the words "as `PATH`:" is a file to save. Any other block of {@code sh} is
 * pasted, and a block of {@code text} behind it is its standard output, in which a line of three
 * dots stands for any lines. The remaining blocks are Java, which SnippetsTest checks.
 */
public record GuidePage(String text) {
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?ms)(?:as `(?<path>[^`\\s]+)`:\\n\\n)?^```(?<kind>\\w*)\\n(?<body>.*?)^```$");

  /** Some builds of Maven print these even into a file. */
  private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*m");

  /** Commands for a shell, and what the page shows as their output. */
  record Step(String commands, Optional<String> shown) {

    /** Whether the output is as shown, but for spacing and for what differs from run to run. */
    boolean fits(String output, Pattern varying) {
      if (shown.isEmpty()) {
        return true;
      }
      String wanted =
          plain(shown.get(), varying)
              .lines()
              .map(line -> line.equals("...") ? "(?s:.*\\n)?" : Pattern.quote(line + "\n"))
              .collect(joining());
      return plain(output, varying).matches(wanted);
    }

    private static String plain(String output, Pattern varying) {
      return COLOUR
          .matcher(output)
          .replaceAll("")
          .lines()
          .map(line -> varying.matcher(line).replaceAll("*").strip().replaceAll("\\s+", " ") + "\n")
          .collect(joining());
    }
  }

  static GuidePage read(String name) throws IOException {
    return new GuidePage(Files.readString(ProjectFiles.ROOT.resolve("docs/guides").resolve(name)));
  }

  /** The same page with a free port in place of one that it names. */
  GuidePage withPort(int named, int free) {
    return new GuidePage(text.replaceAll("\\b" + named + "\\b", Integer.toString(free)));
  }

  /** The page without the files that its reader saves, which the guide's own test compiles. */
  public String withoutFiles() {
    return BLOCK.matcher(text).replaceAll(block -> block.group(1) == null ? "$0" : "");
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>();
    Matcher block = BLOCK.matcher(text);
    while (block.find()) {
      String path = block.group("path");
      String body = block.group("body");
      if (path != null) {
        String save = "cat > '%s' << 'END OF FILE'\n%sEND OF FILE\n".formatted(path, body);
        steps.add(new Step(save, Optional.empty()));
      } else if (block.group("kind").equals("sh")) {
        steps.add(new Step(body, Optional.empty()));
      } else if (block.group("kind").equals("text")) {
        Step last = steps.remove(steps.size() - 1);
        steps.add(new Step(last.commands(), Optional.of(last.shown().orElse("") + body)));
      } else if (!block.group("kind").equals("java")) {
        throw new IllegalArgumentException("no test would check this block:\n" + body);
      }
    }
    return steps;
  }
}
