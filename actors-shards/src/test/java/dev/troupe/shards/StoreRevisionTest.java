package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.Configuration;
import dev.troupe.raft.kv.KvCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreRevisionTest {

  private static final Configuration THREE =
      Configuration.of(Map.of("n1", "a", "n2", "b", "n3", "c"));
  private static final StoreVersion WITHOUT_REVISIONS =
      new StoreVersion(0, 0, Optional.empty(), false);

  @TempDir Path folder;

  private StoreRevision node(String name, long lastIndex) throws IOException {
    StoreRevision node = new StoreRevision(name, Files.createDirectories(folder.resolve(name)));
    node.update(Configuration.NONE, 0); // the status of a member that is still starting
    node.update(THREE, lastIndex);
    return node;
  }

  private static StoreVersion status(StoreRevision node) {
    return node.version();
  }

  @Test
  void anUpgradeWaitsForTheLastMemberAndIsRemembered() throws IOException {
    StoreRevision n1 = node("n1", 9);
    n1.heard("n2", status(node("n2", 9)));
    assertThat(n1.get()).isEqualTo(1);
    n1.heard("n3", WITHOUT_REVISIONS);
    assertThat(n1.get()).isEqualTo(1);
    n1.heard("n3", status(node("n3", 9)));
    assertThat(node("n1", 9).get()).isEqualTo(KvCommand.REVISION);
  }

  @Test
  void aNewGroupNeedsAMajorityOnlyAndTellsTheLateMember() throws IOException {
    StoreRevision n1 = node("n1", 0);
    assertThat(n1.get()).isEqualTo(1);
    n1.heard("n2", status(node("n2", 0)));
    StoreRevision late = node("n3", 0);
    late.heard("n1", status(n1));
    assertThat(List.of(n1.get(), late.get())).containsOnly(KvCommand.REVISION);
  }

  private static StoreVersion statusOfRevision2(int used, boolean founding) {
    return new StoreVersion(2, used, Optional.of(founding), false);
  }

  @Test
  void besideAMemberOfRevision2ThatOneStays() throws IOException {
    Files.createFile(Files.createDirectories(folder.resolve("n1")).resolve("store.revision-2"));
    StoreRevision n1 = node("n1", 9);
    assertThat(n1.get()).isEqualTo(2);
    n1.heard("n2", status(node("n2", 9)));
    n1.heard("n3", statusOfRevision2(2, false));
    assertThat(n1.get()).isEqualTo(2);
    n1.heard("n3", status(node("n3", 9)));
    assertThat(n1.get()).isEqualTo(KvCommand.REVISION);
  }

  @Test
  void aGroupThatIsFoundedWithAMemberOfRevision2BeginsWithThatOne() throws IOException {
    StoreRevision n1 = node("n1", 0);
    n1.heard("n2", statusOfRevision2(1, true));
    n1.heard("n3", status(node("n3", 0)));
    assertThat(n1.get()).isEqualTo(2);
    assertThat(n1.problem()).isEmpty();
  }

  @Test
  void replacedDisksMakeNoNewGroup() throws IOException {
    StoreRevision n1 = node("n1", 0);
    n1.heard("n3", WITHOUT_REVISIONS);
    n1.heard("n2", status(node("n2", 0)));
    assertThat(n1.get()).isEqualTo(1);
    assertThat(n1.isFounding()).isFalse();
  }
}
