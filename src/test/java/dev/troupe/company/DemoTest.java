package dev.troupe.company;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.app.local.NodeLauncher;
import dev.troupe.company.Cli.Outcome;
import dev.troupe.company.Cli.Running;
import dev.troupe.testing.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo in small: real processes, a killed leader, exact counts; and broken off. */
@Tag("mapreduce")
@Tag("processes")
class DemoTest {

  private static final Pattern PAGE = Pattern.compile("Watch it at (\\S+)#jobs(\\S+)\\s");

  /** What a shell says of a process that SIGINT has ended. */
  private static final int INTERRUPTED = 130;

  @TempDir Path folder;
  private Path temporary;

  @BeforeEach
  void makeFolders() throws IOException {
    temporary = Files.createDirectory(folder.resolve("tmp"));
  }

  private Running start(int increments) throws IOException {
    Path text = folder.resolve("text");
    Files.writeString(text, "to be or not to be, that is the question\n".repeat(40));
    return Cli.startIn(
        temporary,
        "demo",
        text.toString(),
        "--megabytes",
        "12",
        "--increments",
        Integer.toString(increments),
        "--java-options="
            + NodeLauncher.DEFAULT_JAVA_OPTIONS
            + " -XX:TieredStopAtLevel=1 "
            + String.join(" ", QuickStart.archiveInPlace()));
  }

  private static void awaitLine(Running demo, String text) {
    Await.value("the demo prints " + text, Cli.LIMIT, demo::outSoFar, out -> out.contains(text));
  }

  /** Whether the printed address shows attempts of the job before the demo ends. */
  private static boolean watch(Running demo) {
    Await.until(
        "the demo ends, or shows attempts",
        Cli.LIMIT,
        () -> !demo.process().isAlive() || showsAttempts(demo));
    return demo.process().isAlive();
  }

  private static boolean showsAttempts(Running demo) {
    Matcher page = PAGE.matcher(demo.outSoFar());
    if (!page.find()) {
      return false;
    }
    try {
      URLConnection timeLine =
          URI.create(page.group(1) + "page/jobs/timeline" + page.group(2)).toURL().openConnection();
      timeLine.setReadTimeout(5_000);
      try (InputStream in = timeLine.getInputStream()) {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("\"attempt\":");
      }
    } catch (IOException nodeIsKilled) {
      return false;
    }
  }

  private void nothingIsLeft() throws IOException {
    try (Stream<Path> left = Files.list(temporary)) {
      assertThat(left.filter(path -> path.getFileName().toString().startsWith("troupe-")))
          .isEmpty();
    }
    String prefix = temporary.resolve("troupe-demo-").toString();
    assertThat(ProcessHandle.allProcesses().filter(process -> TestCluster.names(process, prefix)))
        .isEmpty();
  }

  @Test
  void everyCountIsExactThoughTheLeaderDies() throws Exception {
    Running demo = start(6_000);
    boolean watched = watch(demo);
    Outcome outcome = demo.await().expect(0);
    assertThat(watched).as("the page's time line had attempts during the demo").isTrue();
    assertThat(outcome.out())
        .containsSubsequence(
            "SIGKILL to n", "which has the master and the coordinator", "SIGKILL to n")
        .containsPattern("Watch it at http://127.0.0.1:\\d+/#jobs\\?job=wordcount-")
        .contains("IDENTICAL: all 8 words")
        .contains("SIGKILL to the leader")
        .contains("was elected leader of term")
        .contains("has caught up")
        .contains("EXACT: all 8 words, 6,000 in total")
        .contains("Starting 3 nodes in " + temporary.resolve("troupe-demo-"))
        .doesNotContain("\033");
    assertThat(outcome.err()).isEmpty();
    nothingIsLeft();
  }

  @Test
  @Tag("slow")
  void aGuestCountsOnThoughItsPrimaryIsKilledTwice() throws Exception {
    String options = TestCluster.javaOptions() + " -Dtroupe.vm.failure-timeout=5s";
    Outcome outcome = Cli.startIn(temporary, "demo", "vm", "--java-options=" + options).await();
    assertThat(outcome.expect(0).out())
        .containsSubsequence("SIGKILL", "has taken over", "new backup", "SIGKILL", "has taken over")
        .contains("EXACT: the answers 1 to ");
    nothingIsLeft();
  }

  @Test
  @Tag("slow")
  void brokenOffWhileNodesStart() throws Exception {
    Running demo = start(12_000);
    awaitLine(demo, "Starting 3 nodes in ");
    TestCluster.signal("INT", demo.process().pid());
    demo.await().expect(INTERRUPTED);
    nothingIsLeft();
  }

  /** The worst moment: another thread is about to start the dead node again. */
  @Test
  @Tag("soak")
  void brokenOffAfterTheKill() throws Exception {
    Running demo = start(12_000);
    awaitLine(demo, "SIGKILL to n");
    TestCluster.signal("INT", demo.process().pid());
    assertThat(demo.await().expect(INTERRUPTED).err()).contains("the demo is over");
    nothingIsLeft();
  }

  @Test
  @Tag("soak")
  void downDuringADemo() throws Exception {
    Running demo = start(100_000_000);
    awaitLine(demo, "Counting its words");
    String data = folder.resolve("no cluster").toString();
    String said = Cli.startIn(temporary, "down", "--data", data).await().expect(0).out();
    assertThat(said).contains("no cluster in " + data).contains("a demo is under way");
    String demoData = said.replaceAll("(?s).*troupe down --data (\\S+).*", "$1");
    Outcome down = Cli.execute("down", "--data", demoData).expect(0);
    assertThat(down.out()).contains("all are stopped");
    assertThat(demo.await().expect(1).err()).contains("somebody has stopped all nodes of the demo");
    nothingIsLeft();
  }
}
