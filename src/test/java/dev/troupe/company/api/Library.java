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
  private static final Pattern DEPENDENCY =
      Pattern.compile("(?s)<dependency>.*?<artifactId>(.*?)<");
  private static final Pattern MODULE_NAME = Pattern.compile("<module.name>(.*?)<");
  private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^(@\\S+ )*public ");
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

  /** The libraries that the artifact {@code actors-raft} brings, which has no code of its own. */
  static List<String> partsOfRaft() throws IOException {
    return matches(DEPENDENCY, ROOT.resolve("packaging/raft/pom.xml"));
  }

  /** What its POM gives the jar as {@code Automatic-Module-Name}; empty if nothing. */
  String moduleName() throws IOException {
    return String.join("", matches(MODULE_NAME, folder.resolve("pom.xml")));
  }

  List<String> packages() throws IOException {
    Path sources = folder.resolve(SOURCES);
    try (Stream<Path> files = Files.walk(sources)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .map(file -> sources.relativize(file.getParent()).toString())
          .map(path -> path.replace(File.separatorChar, '.'))
          .distinct()
          .toList();
    }
  }

  /** The names come from the sources, because a build's output may hold deleted classes. */
  List<String> publicTopLevelTypes() throws IOException {
    Path sources = folder.resolve(SOURCES);
    List<String> names = new ArrayList<>();
    try (Stream<Path> files = Files.walk(sources)) {
      for (Path file : files.filter(any -> any.toString().endsWith(".java")).toList()) {
        if (PUBLIC_TYPE.matcher(Files.readString(file)).find()) {
          String path = sources.relativize(file).toString();
          names.add(path.replaceFirst("\\.java$", "").replace(File.separatorChar, '.'));
        }
      }
    }
    return names;
  }

  private static List<String> matches(Pattern pattern, Path pom) throws IOException {
    return pattern.matcher(Files.readString(pom)).results().map(found -> found.group(1)).toList();
  }
}
