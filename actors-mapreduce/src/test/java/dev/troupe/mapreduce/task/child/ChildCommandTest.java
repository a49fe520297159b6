package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChildCommandTest {

  @Test
  void aTasksJvmStopsAtTheSameCompilerAsItsNode() {
    Path any = Path.of("any");
    List<String> child = new ChildCommand(List.of()).builder(256, false, any, any, any).command();

    assertThat(lastCompilers(child))
        .isEqualTo(lastCompilers(ManagementFactory.getRuntimeMXBean().getInputArguments()));
  }

  private static List<String> lastCompilers(List<String> options) {
    return options.stream().filter(option -> option.startsWith("-XX:TieredStopAtLevel")).toList();
  }
}
