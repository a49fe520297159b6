package dev.troupe.company.faults;

import dev.troupe.testing.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader's disk, a real small one, is filled by somebody else; then there is room again. */
@Tag("slow")
@Tag("journal")
@Tag("client")
@Tag("processes")
@Tag("root")
class FullDiskTest {
  private static final String SMALL_DISK =
      """
      troupe.journal {
        segment-bytes = 8 MiB
        write-buffer-bytes = 4 MiB
        min-free-bytes = 24 MiB
        reserve-bytes = 8 MiB
      }
      """;

  private static final Duration BETWEEN = Duration.ofMillis(5);

  @TempDir Path folder;
  private SmallDisks disks;

  @BeforeEach
  void mount() throws Exception {
    disks = SmallDisks.mount(folder, 160);
  }

  @AfterEach
  void unmount() throws Exception {
    if (disks != null) {
      disks.close();
    }
  }

  @Test
  void theMemberStepsDownAndServesAgainWhenThereIsRoom() throws Exception {
    Trio nodes = new Trio(folder).with(SMALL_DISK);
    Trio.ALL.forEach(node -> nodes.dataOf(node, disks.of(node).resolve("data")));
    try (Trio trio = nodes.startAll();
        KillRun load = new KillRun(trio, folder, 3, 2, BETWEEN, false)) {
      int full = trio.awaitLeader();
      disks.fill(full, "filler", 12 << 20);
      Await.eventually("another leads", Trio.LIMIT, () -> trio.leader().orElse(full) != full);
      Await.eventually(
          "it says so", Trio.LIMIT, () -> Files.readString(trio.logFile(full)).contains("full"));
      load.awaitMoreWrites(200);
      disks.fill(full, "filler2", 0);
      load.awaitMoreWrites(200);
      trio.checkAlive(full);
      disks.delete(full, "filler");
      disks.delete(full, "filler2");
      trio.awaitWhole();
      load.awaitMoreWrites(200);
      load.run(Duration.ZERO, null);
      System.out.println(load.report());
      load.assertNothingLost();
    }
  }
}
