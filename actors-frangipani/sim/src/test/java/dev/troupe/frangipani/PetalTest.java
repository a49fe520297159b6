package dev.troupe.frangipani;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.frangipani.FrangipaniException.Reason;
import dev.troupe.frangipani.layout.Layout;
import dev.troupe.frangipani.petal.PetalMap;
import dev.troupe.frangipani.petal.PetalMessage;
import dev.troupe.frangipani.petal.PetalMessage.Apply;
import dev.troupe.frangipani.petal.PetalMessage.Order;
import dev.troupe.frangipani.petal.PetalServer;
import dev.troupe.frangipani.petal.Server;
import dev.troupe.frangipani.petal.Version;
import dev.troupe.replicated.sim.SimulatedGroup;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PetalTest extends Scene {
  private static final String LARGE = "0123456789".repeat(100_000);

  private void fill(String prefix) {
    IntStream.range(0, 8).forEach(i -> append("w1", prefix + i, i + LARGE));
    sync("w1");
  }

  private void assertFilled(String workstation, String prefix) {
    IntStream.range(0, 8)
        .forEach(i -> assertThat(read(workstation, prefix + i)).isEqualTo(i + LARGE));
  }

  @Test
  void aServerThatWasAwayCatchesUpBeforeItServes() {
    fill("/old");
    sim.node("n2").crash();
    fill("/new");
    on("w1", fs -> fs.delete("/old0").thenCompose(gone -> fs.sync()));
    sim.node("n2").restart();
    assertFilled("w2", "/new");
    world.awaitWholeDisk();
    world.replaceDisk("n1");
    world.replaceDisk("n3");
    world.awaitWholeDisk();
    assertFilled("w3", "/new");
    assertSound("w3");
  }

  @Test
  void anAddedServerTakesItsShareFromTheOthers() {
    fill("/f");
    world.addServer("n4");
    world.awaitWholeDisk();
    assertThat(world.disks.values())
        .allSatisfy(
            disk ->
                assertThat(world.watch.map().partitions())
                    .filteredOn(partition -> partition.replicas().contains(disk.number))
                    .hasSize(3));
    assertFilled("w2", "/f");
  }

  @Test
  void noWriteIsAcknowledgedOnOneDisk() {
    append("w1", "/f", "waits");
    world.filter =
        (from, message) ->
            !(message instanceof PetalMessage
                && !(message instanceof PetalMap)
                && List.of("n2", "n3").contains(from));
    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.TIMED_OUT);
    world.filter = (from, message) -> true;
    assertThat(read("w2", "/f")).isEqualTo("waits");
  }

  @Test
  void aDamagedBlockComesFromAnotherCopyWhileThereIsOne() {
    fill("/f");
    List.of("n1", "n2").forEach(this::spoil);
    assertFilled("w2", "/f");
    world.disks.keySet().forEach(this::spoil);
    assertThat(failure("w3", fs -> read(fs, "/f0"))).isEqualTo(Reason.DAMAGED);
  }

  private void spoil(String server) {
    world.disks.get(server).spoil(version -> true);
  }

  @Test
  void aPrimaryThatMendsItsCopyMendsTheBackupsToo() {
    fill("/f");
    world.awaitWholeDisk();
    List.of("n1", "n2").forEach(this::spoil);
    assertFilled("w2", "/f");
    assertThat(dataOf("n1", 0, 1)).isNotEmpty().noneMatch(version -> version.bytes() == null);
    assertThat(dataOf("n2", 0, 1)).isNotEmpty().noneMatch(version -> version.bytes() == null);
  }

  /** The server's versions of files' blocks in the partitions of some primaries, by their place. */
  private List<Version> dataOf(String server, Integer... primaries) {
    PetalMap map = world.watch.map();
    List<Server> servers = Stream.of(primaries).map(map.servers()::get).toList();
    return world.disks.get(server).versions.values().stream()
        .filter(version -> Layout.regionOf(version.key().block()) == Layout.Region.DATA)
        .filter(
            version ->
                servers.contains(map.primary(map.partitionOf(version.key().block())).orElseThrow()))
        .toList();
  }

  @Test
  void badSlotsHarmNeitherACatchUpNorASnapshotNorItsSweep() {
    fill("/f");
    on("w1", fs -> fs.snapshot("monday"));
    spoil("n1");
    OpenFile file = open("w1", "/f0");
    on("w1", fs -> fs.truncate(file, 100_000, false));
    sync("w1");
    world.replaceDisk("n2");
    world.awaitWholeDisk();
    assertThat(world.disks.get("n2").wasGivenDamage).isFalse();
    spoil("n1");
    FrangipaniClient monday =
        on("w2", fs -> CompletableFuture.completedFuture(fs.mountSnapshot("monday")));
    assertThat(this.<String>on("w2", fs -> read(monday, "/f0"))).isEqualTo(0 + LARGE);
    spoil("n1");
    on("w3", fs -> fs.deleteSnapshot("monday"));
    world.awaitWholeDisk();
    assertThat(read("w3", "/f0")).isEqualTo((0 + LARGE).substring(0, 100_000));
    assertSound("w3");
  }

  @Test
  void anUnacknowledgedWriteOnABadSlotDoesNotReplaceTheBackupsBlock() {
    append("w1", "/f", "old");
    sync("w1");
    world.awaitWholeDisk();
    OpenFile file = open("w1", "/f");
    on("w1", fs -> fs.write(file, 0, UTF_8.encode("new")));
    // A primary's order reaches its own disk, and then the power fails.
    PetalMap map = world.watch.map();
    Version old = dataOf("n1", 0, 1, 2).get(0);
    String primary = map.primary(map.partitionOf(old.key().block())).orElseThrow().address().node();
    List<String> backups =
        SimulatedGroup.MEMBERS.stream().filter(name -> !name.equals(primary)).toList();
    world.filter =
        (from, message) -> {
          if (message instanceof Order order
              && order.task() instanceof Apply apply
              && apply.versions().stream().anyMatch(version -> version.key().equals(old.key()))) {
            backups.forEach(backup -> sim.network().cut(primary, backup));
          }
          // A replay would bring the new bytes.
          return !(message instanceof PetalMessage.Request request
              && request.access() instanceof PetalMessage.Write write
              && to(Layout.Region.LOG).test(write));
        };
    world.on("w1", FrangipaniClient::sync);
    sim.runUntil(
        () -> world.disks.get(primary).versions.get(old.key()).stamp() != old.stamp(),
        FrangipaniWorld.LEASE);
    world.filter = (from, message) -> true;
    sim.node("w1").crash();
    sim.node(primary).crash();
    spoil(primary);
    sim.network().heal();
    sim.node(primary).restart();
    assertThat(read("w2", "/f")).isEqualTo("old");
    world.awaitWholeDisk();
  }

  /** The partitions are left with n1, whose slots are bad, and n2, which is down; n3 joins anew. */
  private void leaveTheLastGoodCopyOnAServerThatIsDown() {
    fill("/f");
    sim.node("n3").crash();
    sim.runUntil(() -> world.watch.map().servers().size() == 2, FrangipaniWorld.LIMIT);
    world.filter =
        (from, message) -> !(from.equals("n2") && message instanceof PetalMessage.Heartbeat);
    spoil("n1");
    sim.runUntil(() -> !world.watch.map().servesAll(), FrangipaniWorld.LIMIT);
    world.replaceDisk("n3");
    sim.runFor(Duration.ofSeconds(3));
    assertThat(world.watch.map().servesAll()).isFalse();
  }

  @Test
  void aReplicaThatMayHaveTheLastGoodCopyIsAwaited() {
    leaveTheLastGoodCopyOnAServerThatIsDown();
    world.filter = (from, message) -> true;
    world.awaitWholeDisk();
    assertThat(world.disks.values()).noneMatch(disk -> disk.wasGivenDamage);
    assertFilled("w2", "/f");
  }

  @Test
  void aReplicaThatMayHaveTheLastGoodCopyIsNotAwaitedForever() {
    leaveTheLastGoodCopyOnAServerThatIsDown();
    sim.runUntil(() -> world.watch.map().servesAll(), FrangipaniWorld.LIMIT);
  }

  @Test
  void aServerThatHasLostItsRecentMapStaysOutUntilItsFolderIsMovedAway() {
    fill("/f");
    sim.node("n1").crash();
    world.disks.get("n1").loseCommits(10, false);
    sim.node("n1").restart();
    assertFilled("w2", "/f");
    sim.runFor(Duration.ofSeconds(2));
    assertThat(world.watch.map().servers()).filteredOn(Server::up).hasSize(2);
    world.emptyFolder("n1");
    world.awaitWholeDisk();
    assertSound("w3");
  }

  @Test
  void aSnapshotKeepsTheFilesUntilItIsDeleted() {
    fill("/f");
    on("w1", fs -> fs.snapshot("monday"));
    assertThat(failure("w2", fs -> fs.snapshot("monday"))).isEqualTo(Reason.EXISTS);
    assertThat(failure("w2", fs -> fs.snapshot("a/b"))).isEqualTo(Reason.INVALID);
    IntStream.range(0, 8).forEach(i -> on("w1", fs -> fs.delete("/f" + i)));
    append("w1", "/f0", "tuesday");
    sync("w1");
    FrangipaniClient monday =
        on("w2", fs -> CompletableFuture.completedFuture(fs.mountSnapshot("monday")));
    assertThat(this.<String>on("w2", fs -> read(monday, "/f0"))).isEqualTo(0 + LARGE);
    assertThat(failure("w2", fs -> monday.delete("/f0"))).isEqualTo(Reason.READ_ONLY);
    assertThat(on("w1", FrangipaniClient::usage).used()).isGreaterThan(8L * LARGE.length());
    on("w3", fs -> fs.deleteSnapshot("monday"));
    world.awaitWholeDisk();
    assertThat(on("w1", FrangipaniClient::usage).used()).isLessThan(5000);
    assertThat(failure("w2", fs -> read(monday, "/f1"))).isEqualTo(Reason.NO_SNAPSHOT);
    assertThat(read("w3", "/f0")).isEqualTo("tuesday");
  }

  @Test
  void aFullDiskRefusesTheWriterKeepsWhatItTookAndLetsItDelete() {
    world.disks.get("n2").capacity = 11 << 20;
    OpenFile file = open("w1", "/f");
    Supplier<Reason> grow =
        () -> failure("w1", fs -> fs.append(file, ByteBuffer.allocate(100_000)));
    long taken = Stream.generate(grow).limit(100).takeWhile(Objects::isNull).count();
    assertThat(grow.get()).isEqualTo(Reason.NO_SPACE);
    assertThat(on("w2", fs -> fs.stat("/f", false)).size())
        .isEqualTo(taken * 100_000)
        .isGreaterThan(3_000_000);
    on("w1", fs -> fs.truncate(file, 0, false));
    sim.runFor(Duration.ofMillis(200));
    assertThat(grow.get()).isNull();
    assertSound("w1");
  }

  @Test
  void aDiskThatOthersHaveFilledFailsTheSyncAndLosesNothing() {
    append("w1", "/f", "dirty");
    world.disks.values().forEach(disk -> disk.capacity = 0);
    sim.runFor(Duration.ofMillis(100));
    assertThat(failure("w1", FrangipaniClient::sync)).isEqualTo(Reason.NO_SPACE);
    world.disks.values().forEach(disk -> disk.capacity = 1 << 30);
    assertThat(read("w2", "/f")).isEqualTo("dirty");
  }

  @Test
  void aServerThatIsTooSmallForItsShareLeavesRoomToDelete() {
    fill("/f");
    world.addServer("n4");
    world.disks.get("n4").capacity = 6 << 20;
    sim.runFor(Duration.ofSeconds(2));
    assertThat(world.watch.map().degraded()).isPositive();
    on("w1", fs -> fs.delete("/f0").thenCompose(gone -> fs.sync()));
    world.disks.get("n4").capacity = 1 << 30;
    world.awaitWholeDisk();
  }

  @Test
  void aBrokenLinkBetweenTwoServersCostsOneOfThem() {
    fill("/old");
    List<String> others =
        SimulatedGroup.MEMBERS.stream()
            .filter(name -> !name.equals(world.watch.lockNode()))
            .toList();
    sim.network().cut(others.get(0), others.get(1));
    fill("/new");
    assertFilled("w2", "/old");
    sim.network().heal();
    world.awaitWholeDisk();
  }

  @Test
  void slowDisksAreNotTakenForDead() {
    append("w1", "/f", "slow");
    world.awaitWholeDisk();
    long epoch = world.watch.map().epoch();
    world
        .disks
        .keySet()
        .forEach(
            server ->
                sim.node(server).slowDown(PetalServer.DISK_DISPATCHER, Duration.ofMillis(400)));
    sim.runFor(Duration.ofSeconds(2));
    assertThat(world.watch.map().epoch()).isEqualTo(epoch);
    sim.node("n1").slowDown(PetalServer.DISK_DISPATCHER, Duration.ofMinutes(1));
    sim.runFor(Duration.ofSeconds(4));
    assertThat(world.watch.map().servers()).filteredOn(Server::up).hasSize(2);
  }

  @Test
  void filesThatAreOlderThanADeletedSnapshotGiveTheirRoomBack() {
    fill("/f");
    assertSound("w1");
    world.awaitWholeDisk();
    IntStream.range(1, 8).forEach(i -> on("w1", fs -> fs.delete("/f" + i)));
    OpenFile file = open("w1", "/f0");
    on("w1", fs -> fs.write(file, 0, UTF_8.encode(LARGE)));
    sync("w1");
    assertThat(on("w1", FrangipaniClient::usage).used()).isBetween(1_000_000L, 1_010_000L);
  }
}
