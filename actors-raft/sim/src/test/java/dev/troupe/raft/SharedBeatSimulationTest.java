package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.protocol.RaftMessage;
import dev.troupe.raft.protocol.RaftNetwork;
import dev.troupe.testkit.sim.LinkProfile;
import dev.troupe.testkit.sim.SimNodeContext;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group whose idle heartbeats and their answers travel with the nodes' beats. */
class SharedBeatSimulationTest {

  private int bundles;
  private int alone;

  static LongStream seeds() {
    return SimSeeds.upTo(4);
  }

  /** Older nodes open bundles, but send each heartbeat and answer by itself. */
  private RaftWorld world(long seed, String settings, Set<String> older) {
    return new RaftWorld(
        seed,
        3,
        new WorldParts() {
          @Override
          public String settings() {
            return settings;
          }

          @Override
          public boolean isThrifty() {
            return true;
          }

          @Override
          public RaftNetwork network(
              ActorContext<?> context, SimNodeContext node, RaftNetwork usual) {
            RaftNetwork shared = SimulatedBeat.start(context, node, usual, () -> bundles++);
            return older.contains(node.nodeName()) ? usual : shared;
          }

          @Override
          public boolean carries(String from, String to, Object message) {
            if (message instanceof RaftMessage.AppendEntries
                || message instanceof RaftMessage.AppendAccepted) {
              alone++;
            }
            return true;
          }
        });
  }

  private RaftWorld idle(long seed, String settings) {
    RaftWorld world = world(seed, settings, Set.of());
    world.sim.network().usual(LinkProfile.between(Duration.ofMillis(1), Duration.ofMillis(3)));
    world.sim.runFor(Duration.ofSeconds(5));
    bundles = 0;
    alone = 0;
    return world;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aMostlyIdleGroupAgreesThroughAllFaults(long seed) {
    String settings = RunConditions.settings(seed) + "\ntroupe.raft.read.lease = off";
    try (RaftWorld world = world(seed, settings, seed % 3 == 0 ? Set.of("n1") : Set.of())) {
      world.watchMembers();
      world.sim.network().usual(RunConditions.LINKS);
      world.load(Duration.ofMillis(450), "k");
      RunConditions.playFaults(world, Duration.ofSeconds(20));
      world.sim.runFor(Duration.ofSeconds(10));
      world.finish("k").forEach(new CallJudge(world.sim, world.calls())::search);

      assertThat(bundles > 0 || world.properties.lastLeader().equals("n1")).isTrue();
    }
  }

  @Test
  void anIdleFollowerHearsAndAnswersEachBeat() {
    try (RaftWorld world = idle(1, "")) {
      world.sim.runFor(Duration.ofSeconds(9));

      assertThat(alone).isZero();
      assertThat(bundles).isBetween(4 * 89, 4 * 91);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"read.lease = on", "election-timeout-min = 250 ms, election-timeout-max = 300 ms"})
  void aLeaderThatNeedsPromptAnswersGetsThem(String setting) {
    try (RaftWorld world = idle(2, "troupe.raft {" + setting + "}")) {
      long terms = world.properties.terms();
      world.sim.runFor(Duration.ofSeconds(5));

      assertThat(bundles).isZero();
      assertThat((long) world.properties.terms()).isEqualTo(terms);
    }
  }

  @Test
  void aLeaderThatIsCutOffStepsDownAndIsReplacedWithinTheElectionTimeout() {
    try (RaftWorld world = idle(3, "")) {
      String leader = world.properties.lastLeader();
      world.sim.network().isolate(leader);
      world.sim.runFor(Duration.ofMillis(1100));

      assertThat(world.properties.leads(leader)).isFalse();
      assertThat(world.properties.lastLeader()).isNotEqualTo(leader);
    }
  }

  @Test
  void aHighSeedGivesMembersThriftAndTheBeat() {
    List<RaftNetwork> given = new ArrayList<>();
    WorldParts parts =
        new SeededParts(SeededParts.FIRST_SEED) {
          @Override
          public RaftNetwork network(
              ActorContext<?> context, SimNodeContext node, RaftNetwork usual) {
            RaftNetwork network = super.network(context, node, usual);
            given.add(network);
            return network;
          }
        };
    try (RaftWorld world = new RaftWorld(1, 3, parts)) {
      world.sim.runFor(Duration.ofSeconds(1));
      assertThat(given).hasSize(3).allMatch(it -> it.isThrifty() && it instanceof SimulatedBeat);
    }
  }

  @Test
  void afterAStallHeartbeatsAreAnsweredAtOnceForAWhile() {
    try (RaftWorld world = idle(4, "")) {
      var leader = world.sim.node(world.properties.lastLeader());
      leader.pause();
      world.sim.runFor(Duration.ofMillis(300));
      leader.resume();
      world.sim.runFor(Duration.ofMillis(500));
      bundles = 0;

      world.sim.runFor(Duration.ofSeconds(2));
      assertThat(bundles).isZero();
      world.sim.runFor(Duration.ofSeconds(2));
      assertThat(bundles).isPositive();
    }
  }
}
