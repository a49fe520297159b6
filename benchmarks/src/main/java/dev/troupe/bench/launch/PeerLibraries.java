package dev.troupe.bench.launch;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Has Maven fetch a peer's jars, so that they come by the user's mirrors into the user's cache. */
public final class PeerLibraries {
  private static final Duration LIMIT = Duration.ofMinutes(30);
  private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);
  private static final Pattern VERSION =
      Pattern.compile("<dependency>.*?<version>(.*?)<", Pattern.DOTALL);

  private PeerLibraries() {}

  /** The version of a POM's first dependency. */
  public static String version(String pomText) {
    Matcher version = VERSION.matcher(pomText);
    return version.find() ? version.group(1) : "";
  }

  /** The class path of a POM. Maven runs only if the folder has no complete one for this POM. */
  public static String classPath(String pomText, Path folder, Consumer<String> progress)
      throws IOException, InterruptedException {
    Path pom = Files.createDirectories(folder).resolve("pom.xml");
    Path list = folder.resolve("class-path");
    if (!(isComplete(list) && Files.exists(pom) && Files.readString(pom).equals(pomText))) {
      Files.deleteIfExists(list);
      Files.writeString(pom, pomText);
      fetch(pom, list, progress);
    }
    return Files.readString(list).strip();
  }

  private static boolean isComplete(Path list) throws IOException {
    return Files.exists(list)
        && Stream.of(Files.readString(list).strip().split(File.pathSeparator))
            .allMatch(jar -> Files.isRegularFile(Path.of(jar)));
  }

  private static void fetch(Path pom, Path list, Consumer<String> progress)
      throws IOException, InterruptedException {
    String fetching = "fetching " + pom.getParent().getFileName() + " with Maven";
    progress.accept(fetching);
    Path log = pom.resolveSibling("maven.log");
    String mvn = Program.find("mvn", "see https://maven.apache.org").toString();
    List<String> command =
        List.of(
            mvn,
            "-B",
            "-f",
            pom.toString(),
            "dependency:build-classpath",
            "-Dmdep.outputFile=" + list);
    Process maven = Program.logging(command, log).start();
    long began = System.nanoTime();
    try {
      while (!maven.waitFor(PROGRESS_INTERVAL.toSeconds(), TimeUnit.SECONDS)) {
        if (System.nanoTime() - began > LIMIT.toNanos()) {
          throw new IOException(fetching + " takes too long; see " + log);
        }
        progress.accept(fetching + ": " + downloads(log) + " files so far");
      }
    } finally {
      maven.destroyForcibly();
    }
    if (maven.exitValue() != 0) {
      throw new IOException(fetching + " has failed; see " + log);
    }
  }

  private static long downloads(Path log) throws IOException {
    try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
      return lines.filter(line -> line.contains("Downloaded from")).count();
    }
  }
}
