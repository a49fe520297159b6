package dev.troupe.company.stored;

import static dev.troupe.company.stored.Subject.EARLY;
import static dev.troupe.company.stored.Subject.LATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.Cli;
import dev.troupe.company.InJvmNodes;
import dev.troupe.company.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens each release's data folder and backup in {@code src/test/stored} with today's node. */
@Tag("slow")
@Tag("promises")
@Tag("cluster")
@Tag("processes")
class StoredDataTest {
  private static final int LAST_RELEASED_FORMAT = 6;
  private static final String TODAY = "today";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path top;

  static IntStream formats() {
    return IntStream.rangeClosed(1, LAST_RELEASED_FORMAT);
  }

  /** The first release had no backups. */
  static IntStream formatsWithBackups() {
    return formats().skip(1);
  }

  static IntStream formatsWithApplications() {
    return formats().filter(format -> format >= Application.FIRST_FORMAT);
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource("formats")
  void aKilledNodesFolderOpensWholeTakesWritesAndOpensAgain(int format) throws Exception {
    List<Subject> subjects = Subject.of(format);
    try (TestCluster cluster = new TestCluster(top.resolve("data"), 1);
        InJvmNodes again = new InJvmNodes(cluster)) {
      Node node = unpack(format, cluster);
      cluster.executeUp().expect(0);
      check(node, subjects, EARLY, LATE);
      for (Subject subject : subjects) {
        subject.checkAfterKill(node);
      }
      for (Subject subject : subjects) {
        subject.write(node, TODAY);
      }
      cluster.kill(1);
      again.up();
      check(node, subjects, EARLY, LATE, TODAY);
      assertThat(node.json("status").at("/nodes/0/build/format").asInt())
          .as("today's format; each earlier one needs an archive")
          .isLessThanOrEqualTo(LAST_RELEASED_FORMAT + 1);
    }
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource("formatsWithBackups")
  void aBackupRestoresWhole(int format) throws Exception {
    List<Subject> subjects =
        Subject.of(format).stream().filter(subject -> subject.isInBackups(format)).toList();
    try (TestCluster cluster = new TestCluster(top.resolve("new"), 1);
        InJvmNodes nodes = new InJvmNodes(cluster)) {
      Node node = unpack(format, cluster);
      nodes.up(node.rolesOnDemand().toArray(String[]::new));
      node.troupe("restore", top.resolve(format == 2 ? "backup/store" : "backup/all"));
      if (Files.exists(top.resolve("backup/zookeeper"))) {
        node.troupe("zk", "restore", top.resolve("backup/zookeeper"));
      }
      check(node, subjects, EARLY);
    }
  }

  @ParameterizedTest(name = "format {0}")
  @MethodSource("formatsWithApplications")
  void aKilledApplicationsFolderOpensWholeTakesWritesAndOpensAgain(int format) throws Exception {
    unpack(format);
    Application.check(top);
  }

  private Node unpack(int format, TestCluster cluster) {
    unpack(format);
    return new Node(format, top, cluster, Optional.empty());
  }

  private void unpack(int format) {
    Path archive = Path.of("stored", "format-" + format + ".tar.gz");
    assertThat(archive).as("made by scripts/make-stored-data").isRegularFile();
    ProcessBuilder tar = new ProcessBuilder("tar", "-xzf", "" + archive, "-C", "" + top);
    Cli.start(tar).await().expect(0);
  }

  static void check(Node node, List<Subject> subjects, String... rounds) throws Exception {
    for (Subject subject : subjects) {
      for (String round : rounds) {
        subject.check(node, round);
      }
    }
  }
}
