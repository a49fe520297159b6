package dev.troupe.mapreduce.task.child;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.mapreduce.task.SplitRun;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.JavaProcess;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither a child JVM nor its programs outlive a node that is killed. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Tag("processes")
class OrphanTest {

  /** Two are in groups of their own, one has a line break in its name, and the last is a daemon. */
  private static final String ORPHANS =
      "a=$(sleep 100 >&2 & echo $!); b=$(timeout 100 sleep 100 >&2 & echo $!); "
          + "c=$(perl -e 'setpgrp; $0 = \"x\\ny\"; print $$; close STDOUT; sleep 100' &); "
          + "d=$(setsid sleep 100 >&2 & echo $!); ";

  @TempDir Path folder;

  /** A node that runs a script as a task, and prints its log. */
  static final class Node {
    public static void main(String[] args) throws Exception {
      Path folder = Path.of(args[0]);
      ChildSettings settings = ChildSettings.of(ConfigFactory.load());
      try (ProcessTaskRunner runner =
          TestRunners.of(
              folder.resolve("children"),
              settings,
              List.of(),
              Duration.ZERO,
              (attempt, own) -> new FileOutputStream(FileDescriptor.out))) {
        SplitRun files = new SplitRun(runner, folder, 1 << 20);
        SplitRun.await(runner.map(Scripts.task(files, folder, args[1], Map.of()), progress -> {}));
      }
    }
  }

  /** A JVM that is frozen cannot notice the node's end by itself. */
  @ParameterizedTest
  @ValueSource(strings = {"", "kill -STOP $PPID; "})
  void theyEndWithTheirNode(String freeze) throws Exception {
    String script = ORPHANS + freeze + "echo running $PPID $$ $a $b $c $d; exec sleep 100";
    try (JavaProcess node =
        JavaProcess.of(Node.class).args(folder.toString(), script).in(folder, "node").start()) {
      String line = node.awaitLine("running", Duration.ofMinutes(1));
      List<Long> pids = Stream.of(line.strip().split(" ")).skip(1).map(Long::valueOf).toList();
      assertThat(pids).hasSize(6);
      Await.until("their start", () -> pids.stream().allMatch(Scripts::runs));
      node.kill9();
      pids.forEach(Scripts::awaitEnd);
    }
    assertThat(folder.resolve("children")).isNotEmptyDirectory();
    Path foreign = Files.createFile(folder.resolve("children/child-names.txt"));
    ProcessTaskRunner.cleanUp(folder.resolve("children"));
    assertThat(Files.deleteIfExists(foreign)).as("somebody else's file has stayed").isTrue();
    assertThat(folder.resolve("children")).isEmptyDirectory();
  }
}
