package dev.troupe.company.checks;

import static java.util.stream.Collectors.toSet;

import dev.troupe.company.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The source of a test or of a test's helper. Sources are read and not classes, so that the rules
 * also see the modules that a build has left out.
 *
 * @param path from the top of the checkout
 * @param code its text without comment lines
 */
record TestSource(String path, String code) {
  private static final Pattern PLACE =
      Pattern.compile("(?!examples/|scripts/)(.*/)?src/test/java/.*\\.java");
  private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^\\h*(/\\*|\\*|//).*$");
  private static final Pattern TAG = Pattern.compile("(?m)^\\h*@Tag\\(\"([^\"]*)\"\\)");
  private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@Tag\\(\"([^\"]*)\"\\)");
  private static final Pattern TYPE_NAME = Pattern.compile("\\b([A-Z]\\w*)\\b");

  static List<TestSource> all() throws IOException {
    List<TestSource> all = new ArrayList<>();
    for (Path file : ProjectFiles.all()) {
      String path = ProjectFiles.ROOT.relativize(file).toString().replace('\\', '/');
      if (PLACE.matcher(path).matches()) {
        all.add(new TestSource(path, COMMENT_LINE.matcher(Files.readString(file)).replaceAll("")));
      }
    }
    return all;
  }

  String simpleName() {
    return path.substring(path.lastIndexOf('/') + 1, path.length() - ".java".length());
  }

  /** The folder of its module, with a slash; empty for the tests of the whole. */
  String module() {
    return path.substring(0, path.indexOf("src/test/java/"));
  }

  boolean isTest() {
    return path.endsWith("Test.java") || path.endsWith("Soak.java");
  }

  Set<String> classTags() {
    return found(CLASS_TAG);
  }

  /** Those of its methods too. */
  Set<String> tags() {
    return found(TAG);
  }

  Set<String> typeNames() {
    return found(TYPE_NAME);
  }

  /** Whether the simple name of the other means that class here. */
  boolean sees(TestSource other) {
    return packageName().equals(other.packageName())
        || code.contains(other.packageName() + "." + other.simpleName());
  }

  private String packageName() {
    int begin = module().length() + "src/test/java/".length();
    return path.substring(begin, path.lastIndexOf('/')).replace('/', '.');
  }

  private Set<String> found(Pattern pattern) {
    return pattern.matcher(code).results().map(match -> match.group(1)).collect(toSet());
  }
}
