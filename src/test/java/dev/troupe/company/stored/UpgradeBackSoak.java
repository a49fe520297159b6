package dev.troupe.company.stored;

import static dev.troupe.company.stored.Subject.EARLY;
import static dev.troupe.company.stored.Subject.LATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.company.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The last release opens what today's node has stored in each system while it held the version. */
@Tag("soak")
@EnabledIfSystemProperty(
    named = "upgrade.from",
    matches = ".+",
    disabledReason = "scripts/soak upgrade-back runs this")
@Tag("promises")
@Tag("processes")
class UpgradeBackSoak {
  private static final int FORMAT = 6;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path top;

  @Test
  void snapshotsAndLogsOpenWhole() throws Exception {
    Path data = Files.createDirectories(top.resolve("data"));
    String settings = StoredDataMaker.SETTINGS + StoredDataMaker.SETTINGS_OF_FILES_AND_JOBS;
    Files.writeString(data.resolve("troupe.conf"), settings + "troupe.hold-cluster-version = on\n");
    List<Subject> subjects = Subject.of(FORMAT);
    try (TestCluster cluster = new TestCluster(data, 1)) {
      Node node = new Node(FORMAT, top, cluster, Optional.empty());
      cluster.up(node.addedRoles().get(0), "--groups=2").expect(0);
      for (String round : List.of(EARLY, LATE)) {
        for (Subject subject : subjects) {
          subject.write(node, round);
        }
      }
      cluster.kill(1);

      Files.writeString(data.resolve("troupe.conf"), settings);
      Release release = new Release(Path.of(System.getProperty("upgrade.from")));
      new Node(FORMAT, top, cluster, Optional.of(release))
          .start("up", "--detach")
          .await()
          .expect(0);

      assertThat(node.json("status").at("/nodes/0/build/format").asInt()).isEqualTo(FORMAT);
      StoredDataTest.check(node, subjects, EARLY, LATE);
    }
  }
}
