package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.faults.UserJobs;
import dev.troupe.testing.Await;
import dev.troupe.testing.Shared;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An append without a key takes effect once for each success that a command has reported. */
@Tag("slow")
@Tag("mapreduce")
@Tag("processes")
@Order(SharedNode.LAST)
class RepeatedAppendTest {
  @RegisterExtension static final Shared<SharedNode> NODE = SharedNode.INSTANCE;

  private static final String BEFORE = "has taken effect before";

  private static final String TELLING =
      """
      import dev.troupe.mapreduce.api.*;
      import java.nio.file.*;

      public class Telling implements Chain {
        public Steps.Step run(Steps steps) throws InterruptedException {
          Parameters given = steps.parameters();
          try {
            Files.writeString(Path.of(given.get("to", "")), given.get("job.output.unconfirmed", ""));
          } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
          }
          return steps.run(new dev.troupe.mapreduce.jobs.WordCount(), steps.inputs(), java.util.Map.of());
        }
      }
      """;

  @TempDir Path folder;

  @Test
  void onlyTheRepetitionOfAKilledCommandAppendsNothing() throws IOException {
    TestCluster node = NODE.get().cluster;
    Path input = Files.writeString(folder.resolve("in"), "a b\n");
    node.execute("gfs", "put", input.toString(), "/a-b").expect(0);
    String mapper =
        "sh -c 'cd %s; touch begun; until [ -e open ]; do sleep 0.1; done; cat'".formatted(folder);
    String[] append = {
      "mr", "streaming", "--mode=append", "--reducers=0", "--mapper", mapper, "/a-b", "/table"
    };

    Process command = node.start(append).process();
    Await.eventually("the job runs", Cli.LIMIT, () -> Files.exists(folder.resolve("begun")));
    command.destroyForcibly().onExit().join();
    Files.createFile(folder.resolve("open"));
    Await.eventually(
        "the job ends",
        Cli.LIMIT,
        () ->
            node.execute("mr", "list")
                .out()
                .lines()
                .anyMatch(job -> job.matches(".* done .*/table.*")));

    assertThat(node.execute(append).expect(0).err()).contains(BEFORE);
    assertThat(rows(node)).hasSize(1);
    assertThat(node.execute(append).expect(0).err()).doesNotContain(BEFORE);
    assertThat(rows(node)).hasSize(2);
    assertThat(node.execute("gfs", "ls", "/table").expect(0).out()).doesNotContain("unconfirmed");

    String jar = UserJobs.compile(folder, "Telling", TELLING).toString();
    Path mark = folder.resolve("mark");
    String[] chain = {
      "mr", "run", "--mode=append", "--jar", jar, "--job=Telling", "-Dto=" + mark, "/a-b", "/table"
    };
    assertThat(node.execute(chain).expect(0).err()).doesNotContain(BEFORE);
    // As if the command had been killed just after the chain's commit.
    node.execute("gfs", "mkdir", "/table/.troupe-unconfirmed-" + Files.readString(mark)).expect(0);
    assertThat(node.execute(chain).expect(0).err()).contains(BEFORE);
    assertThat(rows(node)).hasSize(4);
    node.execute(chain).expect(0);
    assertThat(rows(node)).hasSize(6);
  }

  private List<String> rows(TestCluster node) throws IOException {
    Path copy = Files.createTempDirectory(folder, "rows");
    node.execute("gfs", "get", "/table/part-*", copy + "/").expect(0);
    List<String> rows = new ArrayList<>();
    try (Stream<Path> parts = Files.list(copy)) {
      for (Path part : parts.toList()) {
        rows.addAll(Files.readAllLines(part));
      }
    }
    return rows;
  }
}
