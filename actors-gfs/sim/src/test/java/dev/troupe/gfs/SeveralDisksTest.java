package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.SimulatedDisk.Health;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.testkit.sim.SimFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One chunkserver with two disks, and one with a single disk; each has every chunk. */
class SeveralDisksTest {
  private static final String SERVER = "s4";
  private static final int CHUNKS = 8;
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final GfsWorld world = new GfsWorld(1, 4, List.of("user"), "SeveralDisksTest");
  private final Audit audit = new Audit(world, world.sim.node("user"));
  private final SimFiles files = world.sim.node(SERVER).files();
  private final SimulatedDisk first = world.chunkServers.disks(SERVER).get(0);
  private final SimulatedDisk second = world.chunkServers.disks(SERVER).get(1);
  private final byte[] content = new byte[CHUNKS * 4096];

  @BeforeEach
  void fill() {
    world.switchOff("s2");
    world.switchOff("s3");
    world.sim.runFor(Duration.ofSeconds(3));
    new Random(1).nextBytes(content);
    put("/a");
    world.chunkServers.awaitCheckpoints();
  }

  @AfterEach
  void end() {
    world.close();
  }

  private void put(String path) {
    WriteOptions options = WriteOptions.create().withReplication(2);
    audit.ask(
        user ->
            Source.single(ByteString.fromArray(content))
                .runWith(user.gfs().write(path, options), user.system()));
  }

  private List<Long> on(SimulatedDisk disk) {
    return FoundReplica.handles(files, disk.prefix);
  }

  private ChunkServerStatus status() {
    return world.chunkServers.status(SERVER);
  }

  private void awaitFailed(Boolean... failed) {
    world.sim.runUntil(
        () ->
            status().state().equals("serving")
                && status().disks().stream()
                    .map(it -> it.failed())
                    .toList()
                    .equals(List.of(failed)),
        LIMIT);
  }

  private void restart() {
    world.sim.node(SERVER).crash();
    world.sim.node(SERVER).restart();
    world.sim.runFor(Duration.ofMillis(200));
  }

  private void assertServesAlone(String path) {
    world.switchOff("s1");
    assertThat(audit.ask(user -> SimUser.whole(user, path)).toArray()).isEqualTo(content);
  }

  @Test
  void onlyTheReplicasOfADeadDiskAreMadeAnew() {
    List<Long> kept = on(first);
    assertThat(kept).hasSize(CHUNKS / 2);

    second.health = Health.DEAD;

    awaitFailed(false, true);
    assertThat(status().disks().get(1).failure()).contains(FailingFolder.EIO);
    world.sim.runUntil(() -> on(first).size() == CHUNKS, LIMIT);
    assertThat(kept).allMatch(handle -> FoundReplica.of(files, handle).version() == 1);
    world.sim.runFor(Duration.ofMillis(300));
    assertThat(status().usedBytes()).isEqualTo(content.length);
    assertServesAlone("/a");
  }

  @Test
  void aDiskThatIsAwayForAMomentCostsNoReplica() {
    second.health = Health.DEAD;
    world.sim.runFor(Duration.ofMillis(600));
    second.health = Health.GOOD;
    world.sim.runFor(Duration.ofSeconds(2));

    assertThat(on(first)).hasSize(CHUNKS / 2);
  }

  @Test
  void aDiskThatHasBecomeReadOnlyIsGivenUpAtTheNextWrite() {
    second.health = Health.READ_ONLY;
    put("/b");

    awaitFailed(false, true);
    world.sim.runUntil(() -> on(first).size() == 2 * CHUNKS, LIMIT.multipliedBy(2));
    assertServesAlone("/b");
  }

  @Test
  void theReplicasOfAServerWithOnlyReadOnlyDisksAreMadeElsewhere() {
    first.health = Health.READ_ONLY;
    second.health = Health.READ_ONLY;
    put("/b");
    world.switchOn("s2");

    SimFiles elsewhere = world.sim.node("s2").files();
    world.sim.runUntil(
        () ->
            world.chunkServers.disks("s2").stream()
                    .mapToInt(disk -> FoundReplica.handles(elsewhere, disk.prefix).size())
                    .sum()
                == 2 * CHUNKS,
        LIMIT.multipliedBy(6));
  }

  @Test
  void aChunkServerStartsWithoutADeadDiskAndTakesItBack() {
    world.switchOff("s1");
    first.health = Health.DEAD;
    restart();
    awaitFailed(true, false);
    world.sim.runFor(Duration.ofSeconds(1));

    // The master would also learn the versions from the refusals of its orders to delete.
    world.lose((to, message) -> message instanceof GfsMessage.ReplicaDone);
    first.health = Health.GOOD;

    awaitFailed(false, false);
    assertServesAlone("/a");
  }

  @Test
  void theLastDiskIsNotGivenUp() {
    first.health = Health.DEAD;
    second.health = Health.DEAD;
    world.sim.runFor(Duration.ofMillis(1_800));

    assertThat(status().state()).isEqualTo(ChunkServerStatus.WITHOUT_FOLDER);
    assertThat(status().replicas()).isEqualTo(CHUNKS);
  }

  @Test
  void theStaleReplicasOfADiskThatComesBackAreDeleted() {
    first.health = Health.DEAD;
    world.sim.runUntil(() -> on(second).size() == CHUNKS, LIMIT);
    world.sim.runFor(Duration.ofMillis(300));
    world.switchOff("s1");

    first.health = Health.GOOD;
    restart();

    world.sim.runUntil(() -> on(first).isEmpty(), LIMIT);
    assertThat(on(second)).hasSize(CHUNKS);
    assertServesAlone("/a");
  }

  @Test
  void aDamagedJournalCostsNoRecordThoughItsReplicaLooksWhole() throws IOException {
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("a")));
    world.chunkServers.awaitCheckpoints();
    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("b")));
    for (String file : files.list()) {
      if (file.endsWith(".journal")) {
        files.rot(file, 5);
      }
      byte[] durable = files.durable(file);
      files.truncate(file, durable.length);
    }
    restart();

    audit.ask(user -> user.gfs().append("/log", ByteString.fromString("c")));

    List<String> records = audit.ask(user -> SimUser.all(user, "/log"));
    assertThat(records).containsExactly("a", "b", "c");
    audit.awaitReplicas();
  }
}
