package dev.troupe.mapreduce.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.mapreduce.streaming.StreamingJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An application whose locale is not installed, so that its JVM knows only ASCII. */
@Timeout(120)
@EnabledOnOs(OS.LINUX)
@Tag("processes")
class MissingLocaleTest {

  /**
   * Prints what two streaming jobs in the folder of the first argument give, and what became of the
   * second.
   */
  public static void main(String[] arguments) throws IOException {
    Path input = Files.writeString(Path.of(arguments[0], "in"), "Müller\n");
    for (String mapper : List.of("wc -m", "grep -c Müller")) {
      Path output = input.resolveSibling("out" + mapper.length());
      try {
        LocalRunner.run(
            TestJobs.spec(new StreamingJob(), input, output, Map.of(StreamingJob.MAPPER, mapper)),
            MissingLocaleTest.class.getClassLoader());
        System.out.println("counted " + Files.readString(output.resolve("part-r-00000")));
      } catch (TaskFailure e) {
        System.out.println(e.getMessage());
      }
    }
    NativeText.garbled(arguments[1]).ifPresent(System.out::println);
  }

  @Test
  void programsGetUtf8AndGarbledTextIsRefused(@TempDir Path folder) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    ProcessBuilder builder =
        new ProcessBuilder(
            "sh",
            "-c",
            "exec \"$@\" $(printf 'M\\303\\266ller')",
            "sh",
            java,
            "-cp",
            System.getProperty("java.class.path"),
            getClass().getName(),
            folder.toString());
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder.environment().put("LANG", "xx_XX.UTF-8");

    assertThat(builder.redirectErrorStream(true).start().getInputStream())
        .asString(UTF_8)
        .contains(
            "counted 7",
            "'grep -c M?ller' does not fit",
            "'M??ller' does not fit",
            "LC_ALL=C.UTF-8");
  }
}
