package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.protocol.OperatorMessage.AskUsage;
import dev.troupe.gfs.protocol.OperatorMessage.Balance;
import dev.troupe.gfs.protocol.OperatorMessage.Balanced;
import dev.troupe.gfs.protocol.OperatorMessage.Check;
import dev.troupe.gfs.protocol.OperatorMessage.Checked;
import dev.troupe.gfs.protocol.OperatorMessage.Usage;
import dev.troupe.net.sim.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rebalancing and racks (§4.2, §4.3), and what the master tells an operator. */
class MasterOperatorsTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final String SMALL_CHUNKS = "troupe.gfs.chunk-size = 1 KiB\n";
  private static final String BY_HAND = "troupe.gfs.master.balance-threshold = 0";

  private static List<FileStatus> fill(MasterWorld world, int files) {
    world.servers.values().forEach(server -> server.tellsUse = true);
    List<FileStatus> all = new ArrayList<>();
    for (int i = 0; i < files; i++) {
      all.add(world.published("/d/f" + i, 0));
    }
    world.sim.runFor(MINUTE.plusSeconds(5)); // Their leases end.
    return all;
  }

  private static ScriptedChunkServer add(MasterWorld world, String node, String rack) {
    ScriptedChunkServer server = new ScriptedChunkServer(node, rack);
    server.tellsUse = true;
    world.servers.put(node, server);
    world.sim.node(node, incarnation -> server.start(new SimulatedNetwork(incarnation), "master"));
    world.sim.runUntil("it registers", () -> server.registered, MINUTE);
    return server;
  }

  private static Balancing balance(MasterWorld world) {
    for (int i = 0; i < 200; i++) {
      Balancing now = ((Balanced) world.ask(id -> new Balance(client(), id, 10))).progress();
      if (now.done()) {
        return now;
      }
      world.sim.runFor(Duration.ofMillis(300));
    }
    throw new AssertionError("balancing does not end");
  }

  private static List<Integer> replicas(MasterWorld world) {
    return world.servers.values().stream().map(server -> server.replicas.size()).toList();
  }

  private static List<FileHealth> check(MasterWorld world, String path) {
    return ((Checked) world.ask(id -> new Check(client(), id, path, "", null))).step().unhealthy();
  }

  @Test
  void aNewServerGetsItsShareUnaskedAndThenNothingMoves() {
    try (MasterWorld world = new MasterWorld(1, 2, SMALL_CHUNKS + "troupe.gfs.replication = 1")) {
      fill(world, 90);
      ScriptedChunkServer added = add(world, "s3", "rack1");
      world.sim.runFor(MINUTE);
      // A chunk's size, ten of these replicas, may be left.
      assertThat(added.replicas.size()).isBetween(20, 30);
      assertThat(replicas(world).stream().mapToInt(count -> count).sum()).isEqualTo(90);
      assertThat(added.orders.values().stream().filter(CopyReplica.class::isInstance))
          .hasSize(added.replicas.size());
    }
  }

  @Test
  void anOperatorBalancesWhereTheMasterDoesNot() {
    try (MasterWorld world = new MasterWorld(2, 3, SMALL_CHUNKS + BY_HAND)) {
      fill(world, 40);
      ScriptedChunkServer added = add(world, "s4", "rack0");
      world.sim.runFor(MINUTE);
      assertThat(added.replicas).isEmpty();

      Balancing end = balance(world);

      assertThat(end.bytesToMove()).isZero();
      assertThat(end.movedChunks()).isEqualTo(added.replicas.size());
      assertThat(replicas(world)).allSatisfy(count -> assertThat(count).isBetween(27, 33));
      assertThat(check(world, "/")).isEmpty();
      assertThat(balance(world).movedChunks()).isZero();
    }
  }

  @Test
  void balancingEndsAndSaysWhyWhenCopiesFail() {
    try (MasterWorld world = new MasterWorld(3, 3, SMALL_CHUNKS + BY_HAND)) {
      fill(world, 12);
      add(world, "s4", "rack0").failing = CopyReplica.class::isInstance;

      Balancing end = balance(world);

      assertThat(end.bytesToMove()).isPositive();
      assertThat(end.remark()).contains("the copies fail");
      assertThat(replicas(world)).containsExactly(12, 12, 12, 0);
    }
  }

  @Test
  void noMoveTakesAChunkOutOfItsOtherRack() {
    String settings = SMALL_CHUNKS + "troupe.gfs.replication = 2\n" + BY_HAND;
    try (MasterWorld world = new MasterWorld(4, 2, settings)) {
      fill(world, 12);
      add(world, "s3", "rack1");

      Balancing end = balance(world);

      assertThat(end.remark()).contains("would lose a rack");
      assertThat(world.servers.get("s2").replicas).hasSize(12);
      assertThat(world.servers.get("s3").replicas.size()).isBetween(4, 8);
    }
  }

  @Test
  void aChunkInOneRackIsMisplacedUntilAnotherRackHasRoom() {
    try (MasterWorld world = new MasterWorld(5, 3, "troupe.gfs.replication = 2\n" + BY_HAND)) {
      world.servers.get("s2").freeBytes = 0;
      world.sim.runFor(Duration.ofSeconds(1));
      fill(world, 1);
      assertThat(check(world, "/"))
          .containsExactly(new FileHealth("/d/f0", 1, 0, 0, 0, 1, List.of()));

      world.servers.get("s2").freeBytes = 1L << 30;
      world.sim.runFor(Duration.ofSeconds(15));

      assertThat(check(world, "/")).isEmpty();
      assertThat(world.servers.get("s2").replicas).hasSize(1);
      assertThat(replicas(world)).containsExactlyInAnyOrder(0, 1, 1);
    }
  }

  @Test
  void aCheckFollowsAChunkFromHealthyToLost() {
    try (MasterWorld world = new MasterWorld(6, 3)) {
      fill(world, 1);
      List<String> all = List.of("s1", "s2", "s3");
      assertThat(check(world, "/d")).isEmpty();
      world.sim.node("s1").crash();
      world.sim.runFor(Duration.ofSeconds(4));
      assertThat(check(world, "/d/f0"))
          .containsExactly(new FileHealth("/d/f0", 1, 0, 0, 1, 0, List.of()));
      assertThat(((Usage) world.ask(id -> new AskUsage(client(), id, ""))).servers())
          .extracting(server -> server.state() + " " + server.usedBytes())
          .containsExactly("silent 100", "serving 100", "serving 100");
      world.sim.node("s2").crash();
      world.sim.node("s3").crash();
      world.sim.runFor(Duration.ofSeconds(4));
      assertThat(check(world, "/")).containsExactly(new FileHealth("/d/f0", 1, 0, 1, 0, 0, all));
      world.sim.runFor(MINUTE);
      assertThat(check(world, "/")).containsExactly(new FileHealth("/d/f0", 1, 1, 0, 0, 0, all));
    }
  }

  @Test
  void senselessRequestsAreRefused() {
    try (MasterWorld world = new MasterWorld(7, 3)) {
      world.sim.runFor(Duration.ofSeconds(10));
      List<GfsMessage.Answer> answers =
          List.of(
              world.ask(id -> new Check(client(), id, "/missing", "", null)),
              world.ask(id -> new Check(client(), id, "/a/../b", "", null)),
              world.ask(id -> new Check(client(), id, "/", null, null)),
              world.ask(id -> new Balance(client(), id, 0)));
      assertThat(answers)
          .extracting(answer -> ((Refused) answer).why())
          .containsExactly(
              Refusal.NOT_FOUND, Refusal.BAD_REQUEST, Refusal.BAD_REQUEST, Refusal.BAD_REQUEST);
    }
  }
}
