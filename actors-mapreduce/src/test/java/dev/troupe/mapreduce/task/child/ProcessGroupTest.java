package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.troupe.mapreduce.task.limits.Container;
import dev.troupe.mapreduce.task.limits.Containers;
import dev.troupe.mapreduce.task.limits.LimitSettings;
import dev.troupe.testing.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Systems without setsid, and a leader that ends by itself. */
@Timeout(120)
@DisabledOnOs(OS.WINDOWS)
@Tag("processes")
class ProcessGroupTest {

  private Container container;

  private Container container() throws IOException {
    container = new Containers(LimitSettings.WITHOUT_NODE, Path.of("")).create();
    return container;
  }

  @AfterEach
  void close() {
    if (container != null) {
      container.close();
    }
  }

  /** The script prints the pid of a program that must end. */
  private void assertEnds(List<String> newSession, String script) throws IOException {
    ProcessGroup group =
        ProcessGroup.start(new ProcessBuilder("sh", "-c", script), newSession, container());
    try (BufferedReader out = group.leader().inputReader(StandardCharsets.UTF_8)) {
      long program = Long.parseLong(out.readLine());
      Await.until("the program's start", () -> Scripts.runs(program));
      group.kill();
      assertThat(group.awaitEnd()).isEqualTo(128 + 9);
      Scripts.awaitEnd(program);
    }
  }

  @Test
  void perlMakesTheGroupAsOnMacOs() throws IOException {
    assumeTrue(ProcessGroup.withPerl().isPresent(), "perl is not installed");
    assertEnds(ProcessGroup.withPerl().get(), "echo $(sleep 100 >&2 & echo $!); exec sleep 100");
  }

  @Test
  void theGroupEndsWithItsLeader() throws IOException {
    assumeTrue(!ProcessGroup.NEW_SESSION.isEmpty(), "neither setsid nor perl is installed");
    ProcessBuilder script = new ProcessBuilder("sh", "-c", "sleep 100 >&2 & echo $!; read line");
    ProcessGroup group = ProcessGroup.start(script, ProcessGroup.NEW_SESSION, container());
    try (BufferedReader out = group.leader().inputReader(StandardCharsets.UTF_8)) {
      long program = Long.parseLong(out.readLine());
      Await.until("the program's start", () -> Scripts.runs(program));
      group.leader().getOutputStream().close();
      Scripts.awaitEnd(program);
    } finally {
      group.kill();
    }
  }

  @Test
  void withoutAGroupTheDescendantsEnd() throws IOException {
    assertEnds(List.of(), "sleep 100 & echo $!; exec sleep 100");
  }
}
