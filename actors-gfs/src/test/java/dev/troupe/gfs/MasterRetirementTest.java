package dev.troupe.gfs;

import static dev.troupe.gfs.MasterWorld.LIMIT;
import static dev.troupe.gfs.MasterWorld.client;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.gfs.GfsMessage.CopyReplica;
import dev.troupe.gfs.GfsMessage.CreateReplica;
import dev.troupe.gfs.GfsMessage.Delete;
import dev.troupe.gfs.GfsMessage.Refused;
import dev.troupe.gfs.GfsMessage.VerifyReplica;
import dev.troupe.gfs.protocol.Lease;
import dev.troupe.gfs.protocol.OperatorMessage.AskRetirement;
import dev.troupe.gfs.protocol.OperatorMessage.EndRetirement;
import dev.troupe.gfs.protocol.OperatorMessage.Retire;
import dev.troupe.gfs.protocol.OperatorMessage.Retiring;
import dev.troupe.net.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Chunkservers that leave for good. */
class MasterRetirementTest {

  private static Retirement retire(MasterWorld world, String node) {
    world.ask(id -> new Retire(client(), id, node));
    return progress(world, node);
  }

  private static Retirement progress(MasterWorld world, String node) {
    return ((Retiring) world.ask(id -> new AskRetirement(client(), id, node))).progress();
  }

  private static Retirement until(MasterWorld world, String node, Predicate<Retirement> wanted) {
    Duration end = world.sim.now().plus(LIMIT.multipliedBy(3));
    Retirement now = retire(world, node);
    while (!wanted.test(now)) {
      assertThat(world.sim.now()).as("%s", now).isLessThan(end);
      world.sim.runFor(Duration.ofMillis(250));
      now = retire(world, node);
    }
    return now;
  }

  private static Retirement obstacle(MasterWorld world, String node) {
    Retirement stuck = until(world, node, now -> now.mayLeave() || !now.obstacle().isEmpty());
    assertThat(stuck.mayLeave()).isFalse();
    return stuck;
  }

  private static List<String> nodes(List<Address> replicas) {
    return replicas.stream().map(Address::node).toList();
  }

  private static List<String> others(MasterWorld world, String node) {
    return world.servers.keySet().stream().filter(one -> !one.equals(node)).toList();
  }

  @Test
  void filesOfOneTwoAndThreeReplicasSurviveTwoServersThatLeave() {
    try (MasterWorld world = new MasterWorld(1, 4)) {
      List<FileStatus> files = new ArrayList<>();
      for (int i = 0; i < 12; i++) {
        files.add(world.published("/f" + i, 1 + i % 3));
      }

      assertThat(until(world, "s3", Retirement::mayLeave).remark()).isEmpty();
      world.sim.node("s3").crash();
      assertThat(until(world, "s2", Retirement::mayLeave).remark())
          .contains("only 2 chunkservers stay");
      world.sim.node("s2").crash();

      for (FileStatus file : files) {
        assertThat(nodes(world.place(file).replicas()))
            .hasSize(Math.min(2, file.replication()))
            .isSubsetOf("s1", "s4");
      }
    }
  }

  @Test
  void theFirstAnswerCountsChunksAndBytes() {
    try (MasterWorld world = new MasterWorld(2, 3)) {
      world.published("/a", 3);
      world.published("/b", 3);

      Retirement first = retire(world, "s1");

      assertThat(List.of(first.mayLeave(), first.chunks(), first.bytes()))
          .containsExactly(false, 2, 200L);
    }
  }

  @Test
  void smallChunksDoNotWaitForTicks() {
    try (MasterWorld world = new MasterWorld(3, 4, "troupe.gfs.master.tick = 2s")) {
      for (int i = 0; i < 100; i++) {
        world.published("/f" + i, 3);
      }
      world.sim.runFor(Duration.ofSeconds(6));
      Duration began = world.sim.now();

      until(world, "s1", Retirement::mayLeave);

      assertThat(world.sim.now().minus(began)).isLessThan(Duration.ofSeconds(15));
    }
  }

  @Test
  void aRetiringServerGetsNoChunksFromTheNextMasterEither() {
    try (MasterWorld world = new MasterWorld(4, 3, "troupe.gfs.master.snapshot-events = 2")) {
      retire(world, "s2");
      world.published("/before", 3);
      world.crashAndRestart("master");

      assertThat(nodes(world.place(world.published("/a", 3)).replicas()))
          .containsExactly("s1", "s3");
      assertThat(world.servers.get("s2").orders).isEmpty();
      assertThat(world.status.retiring()).extracting(Retirement::node).containsExactly("s2");
    }
  }

  @Test
  void aChunkThatWasBeingMadeDoesNotStayOnTheRetiringServer() {
    try (MasterWorld world = new MasterWorld(5, 2)) {
      ScriptedChunkServer slow = world.servers.get("s1");
      slow.deaf = CreateReplica.class::isInstance;
      world.servers.get("s2").freeBytes = 0;
      world.sim.runFor(Duration.ofSeconds(7));
      long file = world.draft(1).fileId();
      world.tell(id -> new GfsMessage.AskLease(client(), id, file, 0, 0, null));
      world.servers.get("s2").freeBytes = slow.freeBytes;
      world.sim.runFor(Duration.ofMillis(100));

      assertThat(retire(world, "s1").mayLeave()).isTrue();
      slow.deaf = order -> false;

      assertThat(nodes(world.lease(file, 0, 0).replicas())).containsExactly("s2");
      assertThat(slow.orders).isNotEmpty();
    }
  }

  @Test
  void aLeaseMovesAwayAndNeverComesBack() {
    try (MasterWorld world = new MasterWorld(6, 2)) {
      long file = world.draft(1).fileId();
      String first = world.lease(file, 0, 0).primary().node();
      String other = others(world, first).get(0);

      until(world, first, Retirement::mayLeave);
      Lease moved = world.lease(file, 0, 0);
      assertThat(nodes(moved.replicas())).containsExactly(other);

      world.sim.node(other).crash();
      assertThat(
              world.ask(
                  id -> new GfsMessage.AskLease(client(), id, file, 0, moved.version(), null)))
          .isInstanceOf(Refused.class);
    }
  }

  @Test
  void aNewMasterThatHasHeardNobodyDoesNotLetTheOnlyHolderGo() {
    try (MasterWorld world = new MasterWorld(7, 2)) {
      FileStatus file = world.published("/a", 1);
      String holder = world.holderOf(world.place(file).handle());
      world.sim.node(holder).crash();
      world.crashAndRestart("master");

      assertThat(retire(world, holder).remark()).contains("no holder of 1 chunk of /a answers");
      assertThat(obstacle(world, holder).obstacle())
          .startsWith(holder + " is down, and has the only copies of 1 chunk of /a");

      world.sim.node(holder).restart();
      until(world, holder, Retirement::mayLeave);
      assertThat(nodes(world.place(file).replicas())).isEqualTo(others(world, holder));
    }
  }

  @Test
  void aDeadServerRetiresOnceItsOnlyCopiesAreDeleted() {
    try (MasterWorld world = new MasterWorld(8, 3)) {
      FileStatus kept = world.published("/kept", 3);
      String dead = world.holderOf(world.place(world.published("/a", 1)).handle());
      world.sim.node(dead).crash();
      assertThat(obstacle(world, dead).obstacle()).contains("/a").doesNotContain("/kept");

      world.ask(id -> new Delete(client(), id, "/a", false));

      until(world, dead, Retirement::mayLeave);
      assertThat(nodes(world.place(kept).replicas())).isEqualTo(others(world, dead));
    }
  }

  @Test
  void aDraftThatIsLostWithADeadServerIsGivenUp() {
    try (MasterWorld world = new MasterWorld(9, 2)) {
      long draft = world.draft(1).fileId();
      String dead = world.lease(draft, 0, 0).primary().node();
      world.sim.node(dead).crash();

      until(world, dead, Retirement::mayLeave);

      assertThat(world.publish(draft, "/a", 1)).isInstanceOf(Refused.class);
    }
  }

  @Test
  void aChunkThatIsLostElsewhereHoldsNobodyBack() {
    try (MasterWorld world = new MasterWorld(10, 3)) {
      String dead = world.holderOf(world.place(world.published("/a", 1)).handle());
      world.sim.node(dead).crash();

      assertThat(retire(world, others(world, dead).get(0)).mayLeave()).isTrue();
    }
  }

  @Test
  void theLastServerCannotLeave() {
    try (MasterWorld world = new MasterWorld(11, 1)) {
      world.published("/a", 1);

      assertThat(obstacle(world, "s1").obstacle())
          .isEqualTo("there is no other chunkserver for 1 chunk");
    }
  }

  @Test
  void itWaitsForRoomAndSaysSo() {
    try (MasterWorld world = new MasterWorld(12, 2)) {
      String holder = world.holderOf(world.place(world.published("/a", 1)).handle());
      ScriptedChunkServer other = world.servers.get(others(world, holder).get(0));
      other.freeBytes = 1;

      assertThat(obstacle(world, holder).obstacle())
          .isEqualTo("there is no room on " + other.node + " for 1 chunk");

      other.freeBytes = 1L << 30;
      until(world, holder, Retirement::mayLeave);
    }
  }

  @Test
  void aStayingServerThatIsDownIsNamedAndNotAwaitedForEver() {
    try (MasterWorld world = new MasterWorld(13, 3)) {
      FileStatus file = world.published("/a", 3);
      world.sim.node("s2").crash();
      world.sim.runFor(Duration.ofSeconds(7));

      assertThat(retire(world, "s1").remark()).contains("waiting to hear from s2");

      assertThat(until(world, "s1", Retirement::mayLeave).remark())
          .contains("only 1 chunkserver stays");
      assertThat(nodes(world.place(file).replicas())).containsExactly("s3");
    }
  }

  @Test
  void theStayingReplicaIsVerifiedFirstAndMendedFromTheRetiringOne() {
    try (MasterWorld world = new MasterWorld(14, 2)) {
      FileStatus file = world.published("/a", 2);
      long handle = world.place(file).handle();
      ScriptedChunkServer rotten = world.servers.get("s2");
      Predicate<GfsMessage.ReplicaOrder> unmended =
          order -> rotten.orders.values().stream().noneMatch(CopyReplica.class::isInstance);
      rotten.failing =
          order ->
              order instanceof VerifyReplica && unmended.test(order) && rotten.damaged.add(handle);

      until(world, "s1", Retirement::mayLeave);

      assertThat(rotten.orders.values()).hasAtLeastOneElementOfType(CopyReplica.class);
      assertThat(nodes(world.place(file).replicas())).containsExactly("s2");
    }
  }

  @Test
  void copiesThatAlwaysFailBecomeAnObstacle() {
    try (MasterWorld world = new MasterWorld(15, 2)) {
      String holder = world.holderOf(world.place(world.published("/a", 1)).handle());
      world.servers.values().forEach(server -> server.failing = CopyReplica.class::isInstance);

      assertThat(obstacle(world, holder).obstacle()).startsWith("no chunk was handed over for");
    }
  }

  @Test
  void aServerThatStaysAfterAllGetsItsChunksBackDespiteALateRequest() {
    try (MasterWorld world = new MasterWorld(16, 3)) {
      FileStatus file = world.published("/a", 3);
      until(world, "s1", Retirement::mayLeave);
      Retire late = new Retire(client(), 1_000_000, "s1");
      world.askAgain(late);

      world.ask(id -> new EndRetirement(client(), id, "s1"));
      world.askAgain(late);
      world.sim.runFor(Duration.ofSeconds(35));

      assertThat(world.status.retiring()).isEmpty();
      assertThat(nodes(world.place(file).replicas())).containsExactly("s1", "s2", "s3");
      assertThat(retire(world, "s1").mayLeave()).isFalse();
    }
  }

  @Test
  void whatIsNoNameIsRefused() {
    try (MasterWorld world = new MasterWorld(17, 1)) {
      for (String node : new String[] {null, "", "a\nb", "n".repeat(256)}) {
        assertThat(((Refused) world.ask(id -> new Retire(client(), id, node))).why())
            .isEqualTo(Refusal.BAD_REQUEST);
        assertThat(world.ask(id -> new AskRetirement(client(), id, node)))
            .isInstanceOf(Refused.class);
      }
    }
  }
}
