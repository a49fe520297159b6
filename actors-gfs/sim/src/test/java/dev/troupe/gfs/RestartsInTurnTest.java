package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Places;
import dev.troupe.gfs.protocol.ChunkPlace;
import dev.troupe.testkit.sim.Sim;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restarts of three chunkservers in turn, while a file is written. A chunk may then have a single
 * good replica, but each server is back within {@code missing-after}, so no reader may hear of a
 * lost one.
 */
class RestartsInTurnTest {
  private static final int PIECES = 100;

  static LongStream seeds() {
    return SimSeeds.upTo(2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noChunkCountsAsLost(long seed) {
    try (GfsWorld world = new GfsWorld(seed, 3, List.of("user"), "")) {
      Sim sim = world.sim;
      SimNode user = sim.node("user");
      Audit audit = new Audit(world, user);
      List<ChunkPlace> told = new ArrayList<>();
      world.lose(
          (to, message) -> {
            if (message instanceof Places places) {
              told.addAll(places.chunks());
            }
            return false;
          });
      sim.runFor(Duration.ofSeconds(3));

      List<ByteString> pieces = new ArrayList<>();
      for (int i = 0; i < PIECES; i++) {
        byte[] piece = new byte[400];
        sim.random().nextBytes(piece);
        pieces.add(ByteString.fromArray(piece));
      }
      List<CompletionStage<FileStatus>> begun = new ArrayList<>();
      GfsWorld.on(user, it -> begun.add(writeSlowly(it, pieces)));
      sim.runFor(Duration.ofMillis(100));
      CompletableFuture<FileStatus> written = begun.get(0).toCompletableFuture();
      int restarts = 0;
      while (!written.isDone()) {
        restart(world, world.servers().get(restarts++ % 3));
      }
      assertThat(restarts).isGreaterThanOrEqualTo(2);
      assertThat(written).isCompleted();

      sim.every(Duration.ofMillis(20), () -> GfsWorld.on(user, it -> it.gfs().locations("/large")));
      for (int more = 0; more < 3; more++) {
        restart(world, world.servers().get(restarts++ % 3));
      }
      audit.awaitReplicas();

      assertThat(told).isNotEmpty().noneMatch(ChunkPlace::lost);
      ByteString read =
          audit.ask(
              it ->
                  it.gfs()
                      .read("/large")
                      .runFold(ByteString.emptyByteString(), ByteString::concat, it.system()));
      assertThat(read.toArray())
          .isEqualTo(pieces.stream().reduce(ByteString::concat).orElseThrow().toArray());
    }
  }

  private static CompletionStage<FileStatus> writeSlowly(
      GfsWorld.User user, List<ByteString> pieces) {
    return Source.from(pieces)
        .throttle(1, Duration.ofMillis(40))
        .runWith(user.gfs().write("/large", WriteOptions.create()), user.system());
  }

  /** The master may have run on that node, too. */
  private static void restart(GfsWorld world, String server) {
    Sim sim = world.sim;
    sim.node(server).crash();
    if (sim.random().nextInt(4) == 0) {
      sim.node(GfsWorld.MASTER).tell(SimMasters.Command.TAKE_OVER);
    }
    sim.runFor(Duration.ofMillis(sim.random().nextInt(100, 1200)));
    sim.node(server).restart();
    sim.runFor(Duration.ofMillis(sim.random().nextInt(1, 400)));
  }
}
