package dev.troupe.shards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that has just started ignores an erasure for an election timeout, here a long one. */
class ErasureTest extends SpreadScene {
  ErasureTest() {
    super("troupe.raft { election-timeout-min = 900ms, election-timeout-max = 1200ms }");
  }

  @Test
  @Tag("slow")
  void theSnapshotsOfAnErasureThatWasCutShortGoAtTheNextStart() throws IOException {
    spreadAndGrow();
    SimFiles files = sim.node("w1").files();
    pass(500);
    String snapshot =
        files.list().stream().filter(file -> file.endsWith(".snapshot")).findFirst().orElseThrow();
    byte[] content = files.read(snapshot);
    retire("w1");
    awaitEmpty("w1");
    pass(2_000);
    sim.node("w1").crash();
    files.write(snapshot, content);
    files.sync(snapshot);
    files.syncFolder();
    sim.node("w1").restart();
    assertThat(world.isEmpty("w1")).isFalse();
    awaitEmpty("w1");
  }
}
