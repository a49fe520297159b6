package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.gfs.disk.FoundReplica;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three chunkservers, whose heaps or inodes are for few replicas. */
class ReplicaLimitsTest {
  private static final int CHUNK = 4096;
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final GfsWorld world =
      new GfsWorld(
          Long.getLong("sim.seed", 1),
          3,
          List.of("user"),
          "ReplicaLimitsTest",
          "troupe.gfs.master { keep-deleted = 3 days, balance-threshold = 10 }");
  private final Audit audit = new Audit(world, world.sim.node("user"));

  @AfterEach
  void end() {
    world.close();
  }

  private void limit(int replicas, String... servers) {
    for (String server : servers) {
      world.chunkServers.configure(server, "max-replicas = " + replicas);
      world.sim.node(server).crash();
      world.sim.node(server).restart();
    }
    world.sim.runFor(Duration.ofSeconds(4));
  }

  private void put(String path, int chunks, int replication) {
    WriteOptions options = WriteOptions.create().withReplication(replication);
    audit.ask(
        user ->
            Source.single(ByteString.fromArray(new byte[(chunks - 1) * CHUNK + 1]))
                .runWith(user.gfs().write(path, options), user.system()));
  }

  private void fill(int files) {
    for (int i = 0; i < files; i++) {
      put("/small/" + i, 1, 3);
    }
  }

  private int on(String server) {
    return FoundReplica.handles(world.sim.node(server).files(), FoundReplica.DISKS.get(0)).size();
  }

  private void assertRefused(String path, int chunks, String cause) {
    assertThatThrownBy(() -> put(path, chunks, 3))
        .hasStackTraceContaining("GFS is full")
        .hasStackTraceContaining(cause);
  }

  @Test
  void aFullHeapRefusesWithTheCauseAndDeletedFilesGoEarly() {
    limit(20, "s1", "s2", "s3");
    fill(20);
    assertRefused("/more", 1, "its heap is for 20 replicas");
    assertThat(on("s1")).isEqualTo(20);

    audit.ask(user -> user.gfs().delete("/small/0", false));

    put("/more", 1, 3);
  }

  @Test
  void aFileOfManyChunksIsRefusedAndLeavesNothing() {
    limit(20, "s1", "s2", "s3");
    assertRefused("/large", 30, "troupe.gfs.chunkserver.max-replicas");
    put("/fits", 15, 3);
    world.sim.runUntil(() -> on("s1") == 15, LIMIT);
  }

  @Test
  void aDiskWithoutInodesRefusesWithTheCause() {
    world.sim.runFor(Duration.ofSeconds(4));
    world.servers().forEach(server -> world.chunkServers.disks(server).get(0).inodes = 20);
    fill(10);
    assertRefused("/more", 1, "short of inodes");
    assertThat(on("s1")).isEqualTo(10);

    audit.ask(user -> user.gfs().delete("/small", true));

    put("/more", 1, 3);
  }

  @Test
  void neitherPlacementNorBalanceNorRepairOverfillsTheSmallestHeap() {
    limit(10, "s3");
    put("/a", 40, 2);
    world.sim.runFor(LIMIT);
    assertThat(on("s1") + on("s2") + on("s3")).isEqualTo(80);
    assertThat(on("s3")).isBetween(9, 10);

    world.switchOff("s1");
    world.sim.runFor(LIMIT);

    assertThat(on("s2")).isEqualTo(40);
    assertThat(on("s3")).isEqualTo(10);
  }

  @Test
  void aMasterThatHearsOfNoLimitOverfillsNobody() {
    world.lose((to, message) -> message instanceof GfsMessage.ReplicaSpace);
    limit(5, "s3");
    fill(12);
    world.sim.runFor(LIMIT);
    assertThat(List.of(on("s1"), on("s2"), on("s3"))).containsExactly(12, 12, 5);
  }

  @Test
  void moreReplicasThanTheLimitOpenAndCanBeDeleted() {
    world.sim.runFor(Duration.ofSeconds(4));
    put("/old", 30, 3);
    limit(10, "s1", "s2", "s3");
    assertThat(audit.ask(user -> SimUser.whole(user, "/old")).size()).isEqualTo(29 * CHUNK + 1);
    assertRefused("/more", 1, "its heap is for 10 replicas");

    audit.ask(user -> user.gfs().delete("/old", false));

    put("/more", 1, 3);
    world.sim.runUntil(() -> on("s1") == 1, LIMIT);
  }
}
