package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.TakeVersion;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real chunkservers give replicas to a new one (§4.3), also while the master dies. */
@Tag("slow")
class RebalancingTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewServerFillsAndNoChunkLosesAReplicaOrARack(boolean masterDies) {
    try (GfsWorld world = new GfsWorld(1, 3, List.of("user"), "")) {
      Audit audit = new Audit(world, world.sim.node("user"));
      String text = "some words. ".repeat(300);
      List<String> paths = IntStream.range(0, 40).mapToObj(i -> "/f" + i).toList();
      paths.forEach(path -> audit.ask(user -> user.gfs().writeString(path, text)));
      world.sim.runFor(Duration.ofSeconds(5));
      SimBalancer balancer = new SimBalancer(world, audit);
      if (masterDies) {
        world.sim.schedule(
            Duration.ofMillis(1_100),
            () -> {
              world.sim.node(GfsWorld.MASTER).crash();
              world.sim.node(GfsWorld.MASTER).restart();
            });
      }

      balancer.addServerAndBalance();
      // A fifth server opens a rack, and the sixth shares it.
      balancer.addServerAndBalance();
      balancer.addServerAndBalance();

      audit.awaitReplicas();
      balancer.check();
      // Its share is 15 of the 120 replicas, as two others have two disks. 20 percent less is 12.
      assertThat(FoundReplica.handles(world.sim.node("s6").files())).hasSizeBetween(12, 15);
      for (String path : paths) {
        String read = audit.ask(user -> user.gfs().readString(path));
        assertThat(read).isEqualTo(text);
      }
    }
  }

  /** Seed 3600752: the holder was the only one in its rack. */
  @Test
  void aHolderThatIsSilentDuringAMoveKeepsItsReplica() {
    try (GfsWorld world = new GfsWorld(1, 3, List.of("user"), "")) {
      Audit audit = new Audit(world, world.sim.node("user"));
      List<String> paths = IntStream.range(0, 20).mapToObj(i -> "/f" + i).toList();
      paths.forEach(path -> audit.ask(user -> user.gfs().writeString(path, "word ".repeat(700))));
      world.sim.runFor(Duration.ofSeconds(5));
      List<Address> lost = new ArrayList<>();
      world.lose(
          (to, message) ->
              message instanceof TakeVersion && to.node().equals("s3") && lost.add(to));

      world.addServer();
      world.sim.runUntil("a move has begun", () -> !lost.isEmpty(), Duration.ofSeconds(10));
      world.sim.runFor(Duration.ofSeconds(2));

      for (String path : paths) {
        assertThat(audit.ask(user -> user.gfs().locations(path)).get(0).nodes()).contains("s3");
      }
    }
  }

  /** Seeds 3600392 and 3600508: one chunk lifts the mean above all who have something to give. */
  @Test
  void aNewRackFillsThoughOnlyALargeChunkIsAboveTheMean() {
    try (GfsWorld world = new GfsWorld(1, 4, List.of("user"), "")) {
      Audit audit = new Audit(world, world.sim.node("user"));
      WriteOptions large = WriteOptions.create().withReplication(1).withChunkSize(1 << 18);
      audit.ask(
          user ->
              Source.single(ByteString.fromArray(new byte[250_000]))
                  .runWith(user.gfs().write("/large", large), user.system()));
      for (int i = 0; i < 40; i++) {
        String path = "/f" + i;
        audit.ask(user -> user.gfs().writeString(path, "word ".repeat(100)));
      }
      world.sim.runFor(Duration.ofSeconds(30));

      String added = world.addServer();
      world.sim.runFor(Duration.ofSeconds(30));

      // It has two of the seven disks, and there are 120 small replicas.
      assertThat(FoundReplica.handles(world.sim.node(added).files())).hasSizeGreaterThan(25);
    }
  }
}
