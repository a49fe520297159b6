package dev.troupe.company.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.company.Cli;
import dev.troupe.company.InJvmNodes;
import dev.troupe.company.QuickStart;
import dev.troupe.company.TestCluster;
import dev.troupe.testing.Await;
import dev.troupe.testkit.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chain with a key outlives kill -9 of its command, of its driver's node, and of all nodes. */
@Tag("slow")
@Tag("mapreduce")
@Tag("cluster")
@Tag("processes")
class BackgroundChainFaultsTest {

  /** Notes each driver's node and each mapped record, and waits for the test after each step. */
  private static final String GATED =
      """
      import dev.troupe.mapreduce.api.*;
      import java.nio.file.*;
      import java.util.*;

      public class Gated implements Chain, Mapper<Long, String, String, Nothing> {
        static void note(Parameters given, String file, Object line) {
          try {
            Files.writeString(Path.of(given.get("notes", ""), file), line + "\\n",
                StandardOpenOption.CREATE, StandardOpenOption.APPEND);
          } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
          }
        }

        public void map(Long offset, String line, Context<String, Nothing> context) {
          note(context.parameters(), "mapped", line);
          context.emit(line + "+", Nothing.NOTHING);
        }

        public Steps.Step run(Steps steps) throws InterruptedException {
          System.out.println("driving");
          note(steps.parameters(), "drivers", ProcessHandle.current().parent().get().pid());
          Steps.Step last = null;
          for (int i = 1; i <= 3; i++) {
            List<String> in = last == null ? steps.inputs() : List.of(last.folder());
            last = steps.run(job -> job.mapper(Gated.class).mapOnly(), in, Map.of());
            note(steps.parameters(), "after-" + i, "");
            while (!Files.exists(Path.of(steps.parameters().get("notes", ""), "open-" + i))) {
              Thread.sleep(50);
            }
          }
          return last;
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void noStepRunsTwice() throws IOException {
    Path jar = UserJobs.compile(folder, "Gated", GATED);
    Trio trio = new Trio(folder).withFilesAndJobs().with("troupe.journal.reserve-bytes = 4 MiB");
    TestCluster cluster = trio.asCluster();
    try (trio;
        InJvmNodes nodes = new InJvmNodes(cluster)) {
      nodes.except(1, 2, 3).up();
      Commands troupe = new Commands(trio);
      troupe.awaitServices();
      troupe.run("gfs", "put", Files.writeString(folder.resolve("text"), "a\n"), "/text").ok();
      String[] run =
          "mr run --json --key=night -Djob.silence-seconds=600 -Djob.backup-tasks=false --job=Gated"
              .concat(" --jar=" + jar + " -Dnotes=" + folder + " /text /out")
              .split(" ");

      try (JavaProcess command =
          JavaProcess.of("dev.troupe.app.Main")
              .classPath(QuickStart.classPath())
              .jvmArgs("-XX:SharedArchiveFile=" + QuickStart.archive(), "-Xlog:disable")
              .jvmArgs(QuickStart.archiveInPlace())
              .jvmArgs(QuickStart.LATE_COMPILER)
              .args(run)
              .args("--base-port=" + trio.basePort())
              .in(folder, "command")
              .start()) {
        awaitNote("after-1");
        command.kill9();
      }
      long driving = Long.parseLong(notes("drivers").get(0));
      int node =
          Trio.ALL.stream()
              .filter(i -> trio.awaitValue(i, "/pid").asLong() == driving)
              .findFirst()
              .orElseThrow();
      cluster.kill(node + 1);
      Files.createFile(folder.resolve("open-1"));
      awaitNote("after-2");

      Trio.ALL.stream().filter(i -> i != node).forEach(i -> cluster.kill(i + 1));
      Files.createFile(folder.resolve("open-2"));
      Files.createFile(folder.resolve("open-3"));
      nodes.except().up();
      trio.awaitWhole();
      troupe.awaitServices();

      Cli.Outcome retry = troupe.run((Object[]) run).ok();
      assertThat(retry.err()).contains("has the key night");
      assertThat(troupe.run("gfs", "get", "/out/part-m-00000", folder.resolve("out")).status())
          .isZero();
      assertThat(notes("out")).containsExactly("a+++");
      assertThat(notes("mapped")).containsExactly("a", "a+", "a++");
      JsonNode listed = troupe.run("mr", "list", "--json").ok().json().path("jobs");
      assertThat(listed)
          .map(job -> job.path("job").asText())
          .containsExactly(retry.json().path("job").asText());
      assertThat(troupe.run("mr", "logs", retry.json().path("job").asText()).ok().out())
          .contains("==> driver, attempt 2", "driving");
      Await.eventually(
          "the temporary files go",
          Trio.LIMIT,
          () -> !troupe.run("gfs", "ls", "/.mapreduce").ok().out().contains("_temporary"));
    }
  }

  private void awaitNote(String name) {
    Await.eventually("the chain has written " + name, Trio.LIMIT, () -> !notes(name).isEmpty());
  }

  private List<String> notes(String name) throws IOException {
    return Files.exists(folder.resolve(name))
        ? Files.readAllLines(folder.resolve(name))
        : List.of();
  }
}
