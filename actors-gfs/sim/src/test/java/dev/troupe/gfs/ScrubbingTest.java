package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.disk.ChunkStore;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.gfs.disk.Piece;
import dev.troupe.gfs.disk.SimulatedFolder;
import dev.troupe.testkit.sim.SimNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ScrubbingTest {
  private static final int CHUNK = 4096;

  private final GfsWorld world = new GfsWorld(1, 2, List.of("user"), "ScrubbingTest");
  private final Audit audit = new Audit(world, world.sim.node("user"));
  private final SimNode server = world.sim.node("s1");

  @AfterEach
  void end() {
    world.close();
  }

  private void put(int bytes, long chunkSize) {
    WriteOptions options = WriteOptions.create().withReplication(2).withChunkSize(chunkSize);
    audit.ask(
        user ->
            Source.single(ByteString.fromArray(new byte[bytes]))
                .runWith(user.gfs().write("/a", options), user.system()));
    world.chunkServers.awaitCheckpoints();
  }

  private void restartWith(String scrub) {
    world.chunkServers.configure("scrub {" + scrub + "}");
    server.crash();
    server.restart();
    world.sim.runFor(Duration.ofMillis(200));
  }

  private ChunkServerStatus.Scrubbing scrubbing() {
    return world.chunkServers.status("s1").scrubbing();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFlippedBitThatNobodyReadsIsFoundAndMended_5_2(boolean inData) throws IOException {
    put(100_000, GfsLimits.PIECE);
    restartWith("bytes-per-second = 4 MiB, interval = 2 s");
    world.sim.runUntil(() -> scrubbing().passes() == 1, Duration.ofSeconds(1));
    long handle = FoundReplica.handles(server.files()).get(0);
    String file = inData ? FoundReplica.data(handle) : FoundReplica.log(handle);

    server.files().rot(file, server.files().length(file) - 1);
    world.sim.runFor(Duration.ofSeconds(4));

    assertThat(scrubbing().damaged()).isEqualTo(1);
    assertThat(FoundReplica.of(server.files(), handle).intact()).isTrue();
  }

  @Test
  void itReadsALargeReplicaToItsEnd() throws IOException {
    try (ChunkServerSim alone = new ChunkServerSim(1, "n1")) {
      SimNode node = alone.sim.node("n1");
      node.crash();
      new ChunkStore(new SimulatedFolder(node.files(), 0), true)
          .create(7, 1)
          .append(
              List.of(Piece.zeros(GfsLimits.PIECE), Piece.zeros(GfsLimits.PIECE), Piece.zeros(1)));
      node.files().rot(FoundReplica.data(7), 2 * GfsLimits.PIECE);
      node.restart();
      alone.tell("n1", new GfsMessage.MasterAt(alone.master));

      alone.await(GfsMessage.Heartbeat.class, beat -> beat.damaged().contains(7L));
    }
  }

  @Test
  void itKeepsToItsRateAndGoesOnAfterRestartsUntilItPauses() {
    put(40 * CHUNK, CHUNK);
    String tenASecond = "bytes-per-second = 640 KiB, interval = 1 h";

    restartWith(tenASecond);
    world.sim.runFor(Duration.ofMillis(2_600));
    assertThat(scrubbing().bytes() / CHUNK).isBetween(22L, 30L);
    assertThat(scrubbing().passes()).isZero();

    restartWith(tenASecond);
    world.sim.runFor(Duration.ofMillis(4_500));
    assertThat(scrubbing().bytes() / CHUNK).isBetween(10L, 28L);
    assertThat(scrubbing().passes()).isEqualTo(1);

    restartWith(tenASecond);
    world.sim.runFor(Duration.ofSeconds(1));
    assertThat(scrubbing()).isEqualTo(new ChunkServerStatus.Scrubbing(0, 0, 1, 0));
  }
}
