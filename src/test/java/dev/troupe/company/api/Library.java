package dev.troupe.company.api;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A module that programs can depend on. */
record Library(String artifact, Path folder) {

  static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();

  private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
  private static final Pattern ARTIFACT = Pattern.compile("(?s)</parent>.*?<artifactId>(.*?)<");
  private static final Pattern MODULE_NAME = Pattern.compile("<module.name>(.*?)<");
  private static final String SOURCES = "src/main/java";

  /** The modules of a checkout that have code, except the benchmarks and our tests' helpers. */
  static List<Library> allIn(Path checkout) throws IOException {
    List<Library> libraries = new ArrayList<>();
    for (String module : matches(MODULE, checkout.resolve("pom.xml"))) {
      Path folder = checkout.resolve(module);
      if (Files.isDirectory(folder.resolve(SOURCES))
          && !module.matches("benchmarks|foundation/test-support")) {
        libraries.add(new Library(matches(ARTIFACT, folder.resolve("pom.xml")).get(0), folder));
      }
    }
    return libraries;
  }

  /** What its POM gives the jar as {@code Automatic-Module-Name}; empty if nothing. */
  String moduleName() throws IOException {
    return String.join("", matches(MODULE_NAME, folder.resolve("pom.xml")));
  }

  List<String> packages() throws IOException {
    return files().stream().map(name -> name.replaceFirst("\\.[^.]*$", "")).distinct().toList();
  }

  /** Names its source files like classes. A build's output may hold deleted classes too. */
  List<String> files() throws IOException {
    Path sources = folder.resolve(SOURCES);
    try (Stream<Path> files = Files.walk(sources)) {
      return files
          .map(file -> sources.relativize(file).toString())
          .filter(path -> path.endsWith(".java"))
          .map(path -> path.replaceFirst("\\.java$", "").replace(File.separatorChar, '.'))
          .toList();
    }
  }

  private static List<String> matches(Pattern pattern, Path pom) throws IOException {
    return pattern.matcher(Files.readString(pom)).results().map(found -> found.group(1)).toList();
  }
}
