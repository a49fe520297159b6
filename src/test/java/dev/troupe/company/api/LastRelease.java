package dev.troupe.company.api;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The signatures of the last release, in one file for each artifact. */
final class LastRelease {

  private static final Path FOLDER = Library.ROOT.resolve("src/test/api");
  private static final String SUFFIX = ".txt";

  private LastRelease() {}

  static Map<String, List<ApiType>> read() throws IOException {
    Map<String, List<ApiType>> byArtifact = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(FOLDER, "*" + SUFFIX)) {
      for (Path file : files) {
        String artifact = file.getFileName().toString().replace(SUFFIX, "");
        byArtifact.put(artifact, ApiType.parse(Files.readString(file)));
      }
    }
    return byArtifact;
  }

  static void write(Map<String, List<ApiType>> byArtifact) throws IOException {
    Files.createDirectories(FOLDER);
    for (String earlier : read().keySet()) {
      Files.delete(FOLDER.resolve(earlier + SUFFIX));
    }
    for (var artifact : byArtifact.entrySet()) {
      Path file = FOLDER.resolve(artifact.getKey() + SUFFIX);
      Files.writeString(file, ApiType.text(artifact.getValue()));
    }
  }
}
