package dev.troupe.zookeeper.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.zookeeper.tree.Lifetime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apache ZooKeeper 3.9.5 has written the files. Their snapshot ends at the zxid 6. */
class ApacheFolderTest {
  private static final Path DATA = Path.of("src/test/resources/dev/troupe/zookeeper/apache");
  private static final long TIME = 1_799_183_638_900L;
  private static final Lifetime CONTAINER = new Lifetime.Container(10_000, 0);

  private static Lifetime of(ApacheFolder folder, String path, long czxid, int millis) {
    return ApacheFolder.lifetime(folder.owner(path, czxid, TIME + millis).orElseThrow());
  }

  private static void assertKinds(ApacheFolder folder) {
    assertThat(of(folder, "/a", 2, 10)).isEqualTo(Lifetime.Persistent.INSTANCE);
    assertThat(of(folder, "/a/box", 3, 17)).isEqualTo(CONTAINER);
    assertThat(of(folder, "/a/ttl", 5, 24)).isEqualTo(new Lifetime.Ttl(30_000));
    assertThat(of(folder, "/a/again", 8, 36)).isEqualTo(Lifetime.Persistent.INSTANCE);
    assertThat(of(folder, "/a/late-box", 9, 42)).isEqualTo(CONTAINER);
    assertThat(of(folder, "/a/late-ttl", 10, 44)).isEqualTo(new Lifetime.Ttl(3_600_000));
    assertThat(of(folder, "/a/multi-box", 11, 51)).isEqualTo(CONTAINER);
    assertThat(of(folder, "/a/multi-ttl", 11, 51)).isEqualTo(new Lifetime.Ttl(28_000));
    assertThat(folder.owner("/a/box", 3, TIME)).as("of another ensemble").isEmpty();
    assertThat(folder.owner("/a/newer", 12, TIME + 60)).isEmpty();
  }

  @Test
  void theSnapshotAndTheLogTellEachKind() throws IOException {
    assertKinds(ApacheFolder.read(List.of(DATA)));
  }

  @Test
  void anUnfinishedSnapshotIsPassedOverAndTheLogMayLieElsewhere(@TempDir Path here)
      throws IOException {
    Path from = DATA.resolve("version-2");
    Path data = Files.createDirectories(here.resolve("data/version-2"));
    Path log = Files.createDirectories(here.resolve("log/version-2"));
    Files.copy(from.resolve("snapshot.0"), data.resolve("snapshot.0"));
    byte[] newest = Files.readAllBytes(from.resolve("snapshot.6"));
    Files.write(data.resolve("snapshot.6"), Arrays.copyOf(newest, newest.length / 2));
    Files.copy(from.resolve("log.1"), log.resolve("log.1"));
    assertKinds(ApacheFolder.read(List.of(data.getParent(), log.getParent())));
  }
}
