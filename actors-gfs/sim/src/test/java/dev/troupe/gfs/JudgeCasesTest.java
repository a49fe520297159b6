package dev.troupe.gfs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.Applied;
import dev.troupe.gfs.GfsMessage.Apply;
import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Heartbeat;
import dev.troupe.gfs.SimulatedDisk.Health;
import dev.troupe.gfs.disk.FoundReplica;
import dev.troupe.net.Address;
import dev.troupe.net.sim.SimulatedNetwork;
import dev.troupe.testkit.sim.SimFiles;
import dev.troupe.testkit.sim.SimNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Scripts rare cases in which the simulation must not blame GFS. Two chunkservers run, and each has
 * every chunk; s4 has two disks.
 */
class JudgeCasesTest {
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final ByteString RECORD = ByteString.fromString("some words");

  private final GfsWorld world = new GfsWorld(1, 4, List.of("user"), "JudgeCasesTest");
  private final SimNode client = world.sim.node("user");
  private final Audit audit = new Audit(world, client);
  private final ReplicaDamage damage = new ReplicaDamage(world);
  private final SimBalancer balancer = new SimBalancer(world, audit);

  @BeforeEach
  void start() {
    world.switchOff("s2");
    world.switchOff("s3");
    world.sim.runFor(Duration.ofSeconds(3));
  }

  @AfterEach
  void end() {
    world.close();
  }

  private void append() {
    audit.ask(user -> user.gfs().append("/a", RECORD));
    world.chunkServers.awaitCheckpoints();
  }

  private void beginAppend() {
    GfsWorld.on(client, user -> user.gfs().append("/a", RECORD));
  }

  private SimFiles files(String server) {
    return world.sim.node(server).files();
  }

  private long handle() {
    return FoundReplica.handles(files("s1")).get(0);
  }

  private int length(String server) {
    return FoundReplica.of(files(server), handle()).bytes().length;
  }

  @Test
  void aReplicaMayHaveAHoleThatItsJournalWillFill() throws IOException {
    append();
    Map<Applied, Address> held = new LinkedHashMap<>();
    world.lose(
        (to, message) -> {
          if (message instanceof Applied applied) {
            held.put(applied, to);
          }
          return message instanceof Applied;
        });
    beginAppend();
    world.sim.runUntil(() -> !held.isEmpty(), LIMIT);
    SimNode secondary = world.sim.node(held.keySet().iterator().next().server());
    crashWithAHoleInTheLog(secondary);

    world.lose((to, message) -> false);
    GfsWorld.on(client, user -> held.forEach((applied, to) -> user.network().send(to, applied)));
    world.sim.runUntil(() -> world.watch.acknowledged(handle()).size() == 2, LIMIT);

    assertThat(world.watch.reached()).containsExactly(RareCase.HOLE_THAT_THE_JOURNAL_FILLS);
    int withHole = length(secondary.name());
    world.lose((to, message) -> message instanceof CopyReplica);
    secondary.restart();
    world.chunkServers.awaitCheckpoints();
    assertThat(length(secondary.name())).isGreaterThan(withHole);
  }

  /** The log's unsynced end reads as zeros. */
  private void crashWithAHoleInTheLog(SimNode node) throws IOException {
    SimFiles files = node.files();
    String log = FoundReplica.disk(files, handle()) + FoundReplica.log(handle());
    int synced = files.durable(log).length;
    int written = files.length(log);
    node.crash();
    files.truncate(log, synced);
    files.append(log, new byte[written - synced]);
    files.sync(log);
  }

  @Test
  void aCheckIsJudgedOnlyWhenHeartbeatsArriveAgain() {
    WriteOptions twice = WriteOptions.create().withReplication(2);
    audit.ask(user -> Source.single(RECORD).runWith(user.gfs().write("/a", twice), user.system()));
    world.lose(
        (to, message) -> message instanceof Heartbeat beat && beat.server().node().equals("s1"));
    world.sim.runFor(Duration.ofMillis(700));
    List<CheckedFiles> steps =
        audit.ask(user -> user.gfs().check("/").runWith(Sink.seq(), user.system()));
    assertThat(steps)
        .flatMap(CheckedFiles::unhealthy)
        .as("a check while the master suspects s1")
        .isNotEmpty();
    world.lose((to, message) -> false);

    balancer.check();
  }

  @Test
  void aReplicaThatIsBeingDeletedIsNotDamaged() throws IOException {
    append();
    files("s1").delete(FoundReplica.data(handle()));

    damage.damage(world.sim.node("s1"), world.sim.random());

    assertThat(world.watch.reached()).containsExactly(RareCase.DAMAGE_MEETS_A_DELETION);
    assertThat(damage.exercised().byName()).containsEntry("files damaged", 0L);
  }

  @Test
  void aShortenedLogCountsWithTheVersionThatAHoleHides() throws IOException {
    audit.ask(user -> user.gfs().append("/a", RECORD));
    SimFiles files = files("s1");
    String log = FoundReplica.log(handle());
    int written = files.length(log);
    world.sim.node("s1").crash();
    files.write(log, new byte[written]);
    files.sync(log);
    files.syncFolder();

    damage.shortenLogs(world.sim.node("s1"));

    assertThat(world.watch.reached()).containsExactly(RareCase.VERSION_HIDDEN_BY_A_HOLE);
    append();
    List<String> records = audit.ask(user -> SimUser.all(user, "/a"));
    assertThat(records).hasSize(2);
  }

  @Test
  void aNewDiskRefusesTheLateOrderOfACopyThatTheLostOneHad() {
    append();
    List<CopyReplica> orders = new ArrayList<>();
    world.lose(
        (to, message) -> {
          if (message instanceof CopyReplica order && to.node().equals("s2")) {
            orders.add(order);
          }
          return false;
        });
    world.switchOn("s2");
    world.sim.runUntil(() -> !orders.isEmpty(), LIMIT);
    world.sim.runFor(Duration.ofSeconds(1));
    world.lose((to, message) -> message instanceof CopyReplica);
    SimNode copier = world.sim.node("s2");
    copier.crash();
    copier.files().loseAll();
    copier.restart();
    world.sim.runFor(Duration.ofSeconds(1));

    Address server = SimulatedNetwork.address("s2", GfsActors.CHUNK_SERVER);
    GfsWorld.on(client, user -> orders.forEach(order -> user.network().send(server, order)));
    world.sim.runFor(Duration.ofSeconds(1));

    assertThat(world.watch.reached()).containsExactly(RareCase.LATE_ORDER_TO_COPY_REFUSED);
    assertThat(FoundReplica.handles(copier.files())).isEmpty();
  }

  /** Returns the disk, once its chunkserver has given it up. */
  private SimulatedDisk failTheDiskOfTheOtherReplica() {
    append();
    SimulatedDisk disk =
        world.chunkServers.disks("s4").stream()
            .filter(one -> FoundReplica.handles(files("s4"), one.prefix).contains(handle()))
            .findFirst()
            .orElseThrow();
    world.lose((to, message) -> message instanceof CopyReplica);
    disk.health = Health.DEAD;
    world.sim.runUntil(
        () -> world.chunkServers.status("s4").disks().stream().anyMatch(one -> one.failed()),
        LIMIT);
    return disk;
  }

  @Test
  void noLogIsShortenedWhoseOtherReplicaIsOnADeadDisk() {
    failTheDiskOfTheOtherReplica();

    damage.shortenLogs(world.sim.node("s1"));

    assertThat(world.watch.reached()).containsExactly(RareCase.OTHER_REPLICA_ON_A_DEAD_DISK);
    assertThat(damage.exercised().byName()).containsEntry("logs shortened", 0L);
  }

  @Test
  void noLogIsShortenedWhoseOtherReplicaIsOnADiskThatIsNotTakenBack() {
    failTheDiskOfTheOtherReplica().health = Health.GOOD;

    damage.shortenLogs(world.sim.node("s1"));

    assertThat(world.watch.reached())
        .containsExactly(RareCase.OTHER_REPLICA_ON_A_DISK_NOT_TAKEN_BACK);
    assertThat(damage.exercised().byName()).containsEntry("logs shortened", 0L);
  }

  @Test
  void aChunkWhoseOnlyAppendWasInterruptedNeedNotMove() {
    world.lose((to, message) -> message instanceof Apply);
    beginAppend();
    world.sim.runFor(Duration.ofMillis(200));
    client.crash();
    assertThat(List.of(length("s1"), length("s4"))).containsOnlyOnce(0);
    String primary = length("s1") > 0 ? "s1" : "s4";
    ChunkServerUsage full = new ChunkServerUsage(primary, "", "", 1, 1 << 20, 0);
    ChunkServerUsage empty = new ChunkServerUsage("s2", "", "", 0, 0, 1 << 20);

    balancer.mustBeEven(full, empty, 0.5, Map.of(handle(), 2));

    assertThat(world.watch.reached()).containsExactly(RareCase.UNMOVED_CHUNK_HAS_AN_EMPTY_REPLICA);
  }
}
