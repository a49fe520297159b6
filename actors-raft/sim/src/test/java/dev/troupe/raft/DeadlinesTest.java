package dev.troupe.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.raft.client.RaftClient;
import dev.troupe.raft.kv.KvCommand;
import dev.troupe.raft.kv.KvOp;
import dev.troupe.raft.kv.KvStateMachine;
import dev.troupe.raft.kv.migration.Revision;
import dev.troupe.testkit.sim.SimNode;
import dev.troupe.testkit.sim.SimSeeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The store's keys live as long as they were told to, by the simulation's own time, while leaders
 * crash and wall clocks are stepped by days. Each key is written once.
 */
class DeadlinesTest {

  /** By so much {@code ClockSync} lets a follower differ from the leader that it succeeds. */
  private static final long HANDOVER_MILLIS = 100;

  private static final long ROUNDING_MILLIS = 2;

  private RaftWorld world;
  private final List<Lock> locks = new ArrayList<>();
  private final List<Long> crashes = new ArrayList<>();

  private record Lock(long millis, Timed set, List<Timed> reads) {}

  private final class Timed extends Call {
    final long began = now();
    long ended;
    byte[] reply;

    Timed(Kind kind, byte[] command) {
      super(kind, command);
      SimNode node = world.sim.anyNode();
      if (node.isUp()) {
        node.tell(new RaftClient.Submit(List.of(this)));
      }
    }

    @Override
    public void onReply(byte[] bytes) {
      reply = bytes;
      ended = now();
    }

    @Override
    public void onFailure(CallFailure failure) {
      // Says nothing of the key.
    }
  }

  static LongStream seeds() {
    return SimSeeds.upTo(2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aKeyIsThereUntilItsDeadlineAndNeverAfterIt(long seed) {
    WorldParts parts =
        new WorldParts() {
          @Override
          public StateMachine stateMachine(String node) {
            return new KvStateMachine();
          }
        };
    try (RaftWorld opened = new RaftWorld(seed, 3, parts)) {
      world = opened;
      run(3000);
      for (int round = 0; round < 2; round++) {
        shortLock();
        acrossACrash();
      }
      shortLock();
      locks.forEach(this::judge);
      assertThat(locks)
          .as("locks seen both held and gone")
          .anyMatch(lock -> !reads(lock, '$').isEmpty() && !reads(lock, '_').isEmpty());
    }
  }

  /** A restarted member with a wrong wall clock won the election before it had heard a leader. */
  @Test
  void aRestartedCandidateTakesTheTimeOfItsVoters_seed_29() {
    aKeyIsThereUntilItsDeadlineAndNeverAfterIt(29);
  }

  /** Reads close to the deadline, with no write that would move log time. */
  private void shortLock() {
    int lock = lock(world.sim.random().nextInt(100, 200));
    stepClocks();
    run(locks.get(lock).millis() - 50);
    for (int i = 0; i < 16; i++) {
      read(lock, Call.Kind.READ);
      run(8);
    }
  }

  private void acrossACrash() {
    int lock = lock(world.sim.random().nextInt(300, 3000));
    run(100);
    stepClocks();
    SimNode leader = world.sim.node(world.properties.lastLeader());
    leader.crash();
    crashes.add(now());
    int back = world.sim.random().nextInt(12);
    for (int i = 0; i < 16; i++) {
      read(lock, i % 4 == 0 ? Call.Kind.WRITE : Call.Kind.READ);
      run(220);
      if (i == back) {
        leader.restart();
      }
    }
  }

  private void stepClocks() {
    for (SimNode node : world.sim.nodes()) {
      node.clock().jumpWall(Duration.ofDays(world.sim.random().nextInt(-1, 2)));
    }
  }

  private int lock(long millis) {
    byte[] key = {(byte) locks.size()};
    byte[] set =
        KvCommand.encode(
            KvOp.SET, Revision.HIDES_DUE_KEYS.flag() | KvCommand.RELATIVE, millis, 0, key, key);
    locks.add(new Lock(millis, new Timed(Call.Kind.WRITE, set), new ArrayList<>()));
    return key[0];
  }

  private void read(int lock, Call.Kind kind) {
    byte[] get =
        KvCommand.encode(KvOp.GET, Revision.HIDES_DUE_KEYS.flag(), 0, 0, new byte[] {(byte) lock});
    if (locks.get(lock).set().reply != null) {
      locks.get(lock).reads().add(new Timed(kind, get));
    }
  }

  private void judge(Lock lock) {
    for (Timed held : reads(lock, '$')) {
      assertThat(held.began - lock.set().ended)
          .as("age of a key of %d ms that was read", lock.millis())
          .isLessThanOrEqualTo(lock.millis() + slack(lock, held));
      assertThat(reads(lock, '_')).as("a key came back").noneMatch(gone -> gone.ended < held.began);
    }
    for (Timed gone : reads(lock, '_')) {
      assertThat(gone.ended - lock.set().began)
          .as("age of a key of %d ms that was gone", lock.millis())
          .isGreaterThanOrEqualTo(lock.millis() - slack(lock, gone));
    }
  }

  private long slack(Lock lock, Timed read) {
    long handovers =
        crashes.stream().filter(at -> lock.set().began <= at && at <= read.ended).count();
    return ROUNDING_MILLIS + lock.millis() / 99 + handovers * HANDOVER_MILLIS;
  }

  private static List<Timed> reads(Lock lock, char type) {
    return lock.reads().stream()
        .filter(read -> read.reply != null && read.reply[0] == type)
        .toList();
  }

  private long now() {
    return world.sim.now().toMillis();
  }

  private void run(long millis) {
    world.sim.runFor(Duration.ofMillis(millis));
  }
}
