package dev.troupe.mapreduce.queries;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Finds the line of these tests with which a message begins. */
final class SourceLines {

  private SourceLines() {}

  static String named(String message) {
    assertThat(message).matches("(?s)\\w+Test\\.java:\\d+: .*");
    String[] parts = message.split(":", 3);
    Path folder = Path.of("src/test/java", SourceLines.class.getPackageName().replace('.', '/'));
    try {
      return Files.readAllLines(folder.resolve(parts[0])).get(Integer.parseInt(parts[1]) - 1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
