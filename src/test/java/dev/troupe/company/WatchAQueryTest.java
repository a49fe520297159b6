package dev.troupe.company;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testing.Await;
import dev.troupe.testing.Shared;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An analyst saves her query again and again under {@code mr run --watch}. */
@Tag("mapreduce")
@Tag("processes")
@Order(SharedNode.LAST)
class WatchAQueryTest {
  @RegisterExtension static final Shared<SharedNode> NODE = SharedNode.INSTANCE;

  private static final String QUERY =
      """
      import dev.troupe.mapreduce.pipeline.*;
      public class Q extends Query {
        static int runs;
        static String hang() {
          System.err.println("it hangs");
          new java.util.concurrent.Semaphore(0).acquireUninterruptibly();
          return "";
        }
        public Output define(Inputs in) {
          %s
          return in.lines().map(line -> line + %s).write(TEXT);
        }
      }
      """;
  private static final String WAITS = "waiting for the next save";

  @TempDir Path folder;
  @TempDir Path temporary;
  private Cli.Running session;
  private int read;

  @BeforeEach
  void writeTheFiles() throws IOException {
    Files.writeString(folder.resolve("in"), "a\n");
    save("", "1");
  }

  @AfterEach
  void endTheSession() {
    if (session != null) {
      session.process().destroy();
    }
  }

  private String at(String name) {
    return folder.resolve(name).toString();
  }

  /** By a rename, as many editors do. */
  private void save(String statement, String suffix) throws IOException {
    replace("Q.java", QUERY.formatted(statement, suffix));
  }

  private void replace(String name, String text) throws IOException {
    Files.move(Files.writeString(folder.resolve("draft"), text), folder.resolve(name), ATOMIC_MOVE);
  }

  /** What the session has said since the last call, up to these words. */
  private String until(String words) {
    Await.until(words, () -> session.errSoFar().indexOf(words, read) >= 0);
    int from = read;
    read = session.errSoFar().indexOf(words, from) + words.length();
    return session.errSoFar().substring(from, read);
  }

  private String result() throws IOException {
    assertThat(until(WAITS)).contains("-- done");
    try (Stream<Path> parts = Files.list(folder.resolve("out"))) {
      return Files.readString(parts.findFirst().orElseThrow()).strip();
    }
  }

  private List<ProcessHandle> runners() {
    return session.process().children().toList();
  }

  private void endAndExpectNoProcess() {
    List<ProcessHandle> runners = runners();
    session.process().destroy();
    session.await();
    assertThat(runners).isNotEmpty().noneMatch(ProcessHandle::isAlive);
  }

  @Test
  void eachSaveRunsTheNewestCodeOnTheNewestDataWhateverTheLastOneDid() throws IOException {
    session =
        Cli.startIn(
            temporary, "mr", "run", "--watch", "--local", at("Q.java"), at("in"), at("out"));
    assertThat(result()).isEqualTo("a1");
    List<ProcessHandle> first = runners();

    save("int seen = ++runs;", "seen + Other.WORD");
    assertThat(until(WAITS)).contains("does not compile", "Other");
    replace("Other.java", "class Other { static final int WORD = 2; }");
    assertThat(result()).isEqualTo("a12");
    Files.writeString(folder.resolve("in"), "b\n");
    save("int seen = ++runs;", "seen + Other.WORD");
    assertThat(result()).isEqualTo("b12");
    assertThat(runners()).isEqualTo(first);

    save("System.exit(3);", "1");
    assertThat(until(WAITS)).contains("exit code 3");
    save("", "hang()");
    until("it hangs");
    save("", "4");
    assertThat(result()).isEqualTo("b4");

    Files.writeString(folder.resolve("out/notes"), "mine");
    save("", "5");
    assertThat(until(WAITS)).contains("has changed since this session wrote it");
    assertThat(folder.resolve("out").toFile().list()).hasSize(2);

    Files.move(folder.resolve("out"), folder.resolve("kept"));
    save("", "hang()");
    until("it hangs");
    endAndExpectNoProcess();
    assertThat(temporary).isEmptyDirectory();
    assertThat(folder.toFile().list()).containsOnly("Q.java", "Other.java", "in", "kept");
  }

  @Test
  void onAClusterASaveKillsTheJobAndReplacesOnlyTheSessionsOwnOutput() throws IOException {
    TestCluster node = NODE.get().cluster;
    node.execute("gfs", "put", at("in"), "/watched/in").ok();
    node.execute("gfs", "put", at("in"), "/watched/out/theirs").ok();
    session = node.start("mr", "run", "--watch", at("Q.java"), "/watched/in", "/watched/out");
    assertThat(until(WAITS)).contains("/watched/out", "-- failed");

    node.execute("gfs", "mv", "/watched/out", "/watched/kept").ok();
    save("", "2");
    assertThat(until(WAITS)).contains("-- done");
    save("", "hang()");
    until("is mapping");
    save("", "3");
    assertThat(until(WAITS)).contains("-- cancelled", "-- done");

    node.execute("gfs", "put", at("in"), "/watched/out/_notes").ok();
    save("", "4");
    assertThat(until(WAITS)).contains("has changed since this session wrote it");
    endAndExpectNoProcess();
    assertThat(node.execute("mr", "list").ok().out()).containsPattern("/watched/out +killed");
    assertThat(node.execute("gfs", "head", "/watched/out").ok().out()).contains("a3");
  }

  @Test
  void optionsThatWouldChangeOthersDataAtEachSaveAreRefused() {
    Cli.execute("mr", "run", "--watch", "--mode=replace-all", at("Q.java"), "/in", "/out")
        .refused("--watch cannot have");
  }
}
