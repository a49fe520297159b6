package dev.troupe.company.stored;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A folder of text files, as a map from their relative paths to their contents. */
final class Tree {
  private Tree() {}

  /** Returns files for a round, of which the large one has several chunks and blocks. */
  static Map<String, String> of(String round) {
    String large = IntStream.range(0, 1_500).mapToObj(i -> line(round, i)).collect(joining());
    return new TreeMap<>(
        Map.of("empty", "", "small", round + "\n", "folder/large", large, "folder/a b", "c"));
  }

  private static String line(String round, int number) {
    return round + " " + number + " " + ".".repeat(90) + "\n";
  }

  static Path write(Path top, Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = top.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    return top;
  }

  /** Copies a folder out of {@code gfs} or {@code fs}. A link's content is its target. */
  static Map<String, String> read(Node node, String system, String folder, String... options)
      throws IOException {
    Path top = node.scratch("copy");
    Stream<Object> get = Stream.of(system, "get", "-r", folder, top);
    node.troupe(Stream.concat(get, Stream.of(options)).toArray());
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> walk = Files.walk(top)) {
      for (Path path : walk.toList()) {
        String name = top.relativize(path).toString();
        if (Files.isSymbolicLink(path)) {
          files.put(name, "-> " + Files.readSymbolicLink(path));
        } else if (Files.isRegularFile(path)) {
          files.put(name, Files.readString(path));
        }
      }
    }
    return files;
  }
}
