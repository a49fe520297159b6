package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.vfs.Vfs;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class ClosedFilesTest {
  private static final Duration BEHIND = Duration.ofMillis(200);

  private static WorkstationSettings closing(WorkstationSettings usual, boolean waits) {
    return new WorkstationSettings(
        usual.cache(),
        usual.maxLocks(),
        usual.writeBehind(),
        usual.timeLimit(),
        usual.maxCalls(),
        usual.exitGrace(),
        BEHIND,
        waits,
        usual.rescueFolder());
  }

  @Nested
  class ByDefault extends Scene {
    ByDefault() {
      super(FrangipaniWorld.SETTINGS, usual -> closing(usual, false));
    }

    @Test
    void closedFilesAndLaterRenamesAreWrittenInBatches() {
      IntStream.range(0, 20).forEach(file -> append("w1", "/" + file, "text"));
      sim.runFor(BEHIND.multipliedBy(2));
      assertThat(on("w1", FrangipaniClient::status))
          .matches(status -> status.dirtyBytes() == 0 && status.writeBacks() <= 2);
      on("w1", fs -> fs.rename("/0", "/renamed", false));
      sim.runFor(BEHIND.multipliedBy(2));
      sim.node("w1").crash();

      assertThat(names("w2", "/")).hasSize(20);
      assertThat(read("w2", "/renamed")).isEqualTo("text");
    }

    @Test
    void aLoneCloseInAMountedFolderWaitsButNotForAClusterThatIsAway() {
      SimKernel kernel = new SimKernel(world, "w1");
      OpenFile file =
          kernel.await(vfs -> vfs.create(Vfs.ROOT, "f", READ_WRITE, 0600, SimKernel.USER)).file();
      kernel.await(vfs -> vfs.write(file, OptionalLong.empty(), UTF_8.encode("text"), false));
      kernel.await(vfs -> vfs.flush(file, 1));
      world.filter = (from, message) -> !from.equals("w1");

      kernel.await(vfs -> vfs.write(file, OptionalLong.empty(), UTF_8.encode(" more"), false));
      Duration before = sim.now();
      kernel.await(vfs -> vfs.flush(file, 1));
      assertThat(sim.now().minus(before)).isLessThan(BEHIND);
      assertThat(read("w2", "/f")).isEqualTo("text");
    }

    @Test
    void aFileThatWasCreatedForReadingIsWrittenToo() {
      Set<OpenFlag> flags = Set.of(OpenFlag.CREATE_NEW, OpenFlag.READ);
      on("w1", fs -> fs.open("/done", flags, 0644).thenCompose(fs::close));
      sim.runFor(BEHIND.multipliedBy(2));
      sim.node("w1").crash();

      assertThat(names("w2", "/")).containsExactly("done");
    }
  }

  @Nested
  class WithSyncClose extends Scene {
    WithSyncClose() {
      super(FrangipaniWorld.SETTINGS, usual -> closing(usual, true));
    }

    @Test
    void aFileIsDurableWhenItsCloseReturns() {
      append("w1", "/first", "text");
      append("w1", "/f", "text");
      sim.node("w1").crash();

      assertThat(read("w2", "/f")).isEqualTo("text");
    }
  }
}
