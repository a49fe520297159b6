package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.role.MemberControl;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restart replays little, and a member says that it is loading until it has replayed all. */
class ReplayTest {

  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration COMMAND = Duration.ofMillis(100);
  private static final String APPLIER = "troupe.raft.apply-dispatcher";

  static LongStream seeds() {
    return SimSeeds.upTo(3);
  }

  @Test
  void aFewBytesOfHeavyCommandsAreWorthSnapshotsAlsoWithinOneBatch() {
    List<Integer> captured = snapshotsOf(Duration.ZERO);
    assertThat(captured).hasSizeGreaterThan(2);
    assertThat(captured.get(0))
        .as("two seconds, and the way to the member and back")
        .isBetween(21, 50);
  }

  @Test
  void aSlowSnapshotWaitsForFourTimesItsCost() {
    List<Integer> captured = snapshotsOf(COMMAND.multipliedBy(15));
    assertThat(captured.get(1) - captured.get(0)).isGreaterThan(60);
  }

  /** How many of 130 commands were applied at each snapshot. */
  private static List<Integer> snapshotsOf(Duration snapshot) {
    Heavy parts = new Heavy(snapshot);
    try (RaftWorld world = new RaftWorld(1, 1, parts)) {
      world.sim.runUntil(() -> world.properties.committedIndex() > 0, LIMIT);
      Stream.generate(() -> world.sim.node("n1")).limit(130).forEach(n1 -> world.append(n1, "a"));
      world.sim.runUntil(() -> parts.applied == 130, LIMIT);
      return parts.captured;
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void afterAStartOfAllNobodyIsLoadedBeforeItHasAppliedAllAndLoadChangesThatNoMore(long seed) {
    try (RaftWorld world = new RaftWorld(seed, 3)) {
      List<SimNode> nodes = Stream.of("n1", "n2", "n3").map(world.sim::node).toList();
      world.load(Duration.ofMillis(50), "a");
      world.sim.runUntil(() -> world.properties.committedIndex() > 30, LIMIT);
      long committed = world.properties.committedIndex();
      nodes.forEach(SimNode::crash);
      nodes.forEach(SimNode::restart);
      nodes.forEach(node -> node.slowDown(APPLIER, Duration.ofMillis(300)));

      List<RaftStatus> seen = watch(world, nodes);
      for (SimNode node : nodes) {
        List<RaftStatus> own = seen.stream().filter(it -> it.member().equals(node.name())).toList();
        assertThat(own).anyMatch(it -> it.loading().isPresent());
        assertThat(own.stream().dropWhile(RaftStatus::mayLackEntries))
            .anyMatch(it -> it.applied() < it.commit())
            .allMatch(it -> it.applied() >= committed && it.loading().isEmpty());
      }
    }
  }

  private static List<RaftStatus> watch(RaftWorld world, List<SimNode> nodes) {
    List<RaftStatus> seen = new ArrayList<>();
    MemberControl.Request check =
        role -> {
          seen.add(role.me.status(role.name(), role.leader(), Optional.empty()));
          return role;
        };
    world.every(Duration.ofMillis(20), () -> nodes.forEach(node -> node.tell(check)));
    world.sim.runFor(Duration.ofSeconds(8));
    return seen;
  }

  /** Its commands and snapshots take time by the member's clock. */
  private static final class Heavy implements WorldParts, StateMachine {
    private final StateMachine machine = new AppendStore();
    private final Duration snapshot;
    private final List<Integer> captured = new ArrayList<>();
    private long spent;
    private int applied;

    Heavy(Duration snapshot) {
      this.snapshot = snapshot;
    }

    @Override
    public String settings() {
      return "troupe.raft.snapshot.log-bytes = 32 MiB";
    }

    @Override
    public StateMachine stateMachine(String node) {
      return this;
    }

    @Override
    public RaftClock clock(RaftClock usual) {
      return new RaftClock() {
        @Override
        public long monotonicNanos() {
          return usual.monotonicNanos() + spent;
        }

        @Override
        public long wallMillis() {
          return usual.wallMillis() + spent / 1_000_000;
        }
      };
    }

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      spent += COMMAND.toNanos();
      applied++;
      return machine.apply(index, timeMillis, command);
    }

    @Override
    public byte[] query(byte[] query) {
      return machine.query(query);
    }

    @Override
    public Capture capture() {
      spent += snapshot.toNanos();
      captured.add(applied);
      return machine.capture();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      machine.restore(in);
    }
  }
}
