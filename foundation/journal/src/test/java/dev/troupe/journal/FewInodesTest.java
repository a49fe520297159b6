package dev.troupe.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.journal.budget.DiskAccount;
import dev.troupe.journal.budget.DiskBudget;
import dev.troupe.journal.budget.Inodes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The budget on a real file system with many bytes and few inodes. */
@Tag("processes")
@Tag("root")
class FewInodesTest {
  @TempDir Path dir;

  private final ActorTestKit actors = ActorTestKit.create();
  private final DiskBudget budget = DiskBudget.of(actors.system());

  @AfterEach
  void end() {
    actors.shutdownTestKit();
  }

  @Test
  void chunksStopWhileOtherDataAndDeletionsGoOn() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(dir, "size=3g,nr_inodes=500")) {
      DiskAccount chunks = budget.forData("gfs", disk.path(), 0, () -> 0);
      chunks.growsByFiles(2);
      DiskAccount blocks = budget.forData("frangipani", disk.path(), 0, () -> 0);
      for (int i = 0; chunks.measure() > 0; i++) {
        Files.createFile(disk.path().resolve("file" + i));
      }

      assertThat(Inodes.of(disk.path())).contains(new Inodes(500, 97));
      assertThat(chunks.isShort()).isTrue();
      assertThat(chunks.spaceInBytes()).isGreaterThan(2L << 30);
      assertThat(chunks.spaceToShrink()).isPositive();
      assertThatThrownBy(() -> chunks.require(1))
          .hasMessageContaining("97 of 500 inodes free, and gfs must leave 96");
      assertThat(blocks.measure()).isPositive();

      Files.delete(disk.path().resolve("file0"));
      assertThat(chunks.measure()).isPositive();
    }
  }

  @Test
  void aFileSystemWithoutACountIsNeverShort() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(dir, "size=3g,nr_inodes=0")) {
      DiskAccount chunks = budget.forData("gfs", disk.path(), 0, () -> 0);
      assertThat(chunks.measure()).isPositive();
      assertThat(chunks.spaceInInodes()).isEmpty();
    }
  }
}
