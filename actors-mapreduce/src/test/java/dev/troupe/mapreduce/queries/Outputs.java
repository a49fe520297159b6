package dev.troupe.mapreduce.queries;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the files that a local run has written. */
final class Outputs {
  private Outputs() {}

  /** Their texts, by their paths below the folder. */
  static SortedMap<String, String> of(Path folder) throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        texts.put(folder.relativize(file).toString(), Files.readString(file));
      }
    }
    return texts;
  }

  static List<String> lines(Path folder) throws IOException {
    return of(folder).values().stream().flatMap(String::lines).toList();
  }
}
