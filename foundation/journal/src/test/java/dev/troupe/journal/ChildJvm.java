package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs a main class of the tests to its end, in a JVM of its own. */
final class ChildJvm {
  private ChildJvm() {}

  /** Returns all that it printed; it has to end well. */
  static String run(Class<?> main, Map<String, String> environment, Object... args)
      throws Exception {
    return runWithHeap(256, main, environment, args);
  }

  static String runWithHeap(
      int mebibytes, Class<?> main, Map<String, String> environment, Object... args)
      throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx" + mebibytes + "m",
            "--enable-native-access=ALL-UNNAMED",
            "-Dsun.misc.unsafe.memory.access=allow",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    Stream.of(args).map(Object::toString).forEach(command::add);
    Path output = Files.createTempFile("journal-child", ".txt");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    builder.environment().putAll(environment);
    Process child = builder.start();
    try {
      boolean well = child.waitFor(5, TimeUnit.MINUTES) && child.exitValue() == 0;
      String said = Files.readString(output, StandardCharsets.ISO_8859_1);
      assertThat(well).as(said).isTrue();
      return said;
    } finally {
      child.destroyForcibly();
      Files.delete(output);
    }
  }
}
