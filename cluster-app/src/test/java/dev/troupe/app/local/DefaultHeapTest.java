package dev.troupe.app.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultHeapTest {
  @TempDir Path data;

  @ParameterizedTest
  @CsvSource({"2, 3, 512, 256", "8, 3, 682, 682", "8, 7, 512, 292", "64, 3, 1024, 1024"})
  void followsTheMemoryAndTheNodes(long gigabytes, int nodes, long voter, long worker) {
    assertThat(DefaultHeap.of(data, nodes, gigabytes << 30))
        .isEqualTo(new DefaultHeap(voter, worker));
  }

  @Test
  void theVotersKeepTheirHeapWhenWorkersCome() {
    DefaultHeap.of(data, 3, 8L << 30);
    assertThat(DefaultHeap.of(data, 7, 8L << 30)).isEqualTo(new DefaultHeap(682, 292));
    assertThat(DefaultHeap.of(data, 7, 32L << 30).voter()).isEqualTo(1024);
    assertThat(DefaultHeap.of(data, 7, 8L << 30).voter()).isEqualTo(1024);
  }

  @Test
  void aHeapThatCannotBeNotedDoesNotGrow() throws IOException {
    Files.createDirectory(data.resolve(DefaultHeap.FILE + ".new"));
    assertThat(DefaultHeap.of(data, 3, 8L << 30).voter()).isEqualTo(512);
  }

  @Test
  void aDamagedNoteCountsAsNone() throws IOException {
    Files.writeString(data.resolve(DefaultHeap.FILE), "much");
    assertThat(DefaultHeap.of(data, 3, 8L << 30).voter()).isEqualTo(682);
  }

  @ParameterizedTest
  @CsvSource({
    "1, gfs, 512",
    "3, gfs, 768",
    "64, craq, 1024",
    "8, vm, 1280",
    "2, craq, 768",
    "8, aurora vm, 2048",
    "2, aurora vm, 1024",
    "1, aurora, 512"
  })
  void aSingleNodesHeapFollowsItsMachineAndItsRoles(long gigabytes, String roles, long heap) {
    assertThat(DefaultHeap.ofSingleNode(gigabytes << 30, 4, List.of(roles.split(" ", -1))))
        .isEqualTo(heap);
  }
}
