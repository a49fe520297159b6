package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.SpeculativeMachine.Diverged;
import dev.troupe.raft.typed.Counter.Add;
import dev.troupe.raft.typed.Counter.Get;
import dev.troupe.raft.typed.Counter.Other;
import dev.troupe.raft.typed.Counter.Times;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Function;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class TimersTest {
  private static final ActorSystem SYSTEM =
      ActorSystem.create("timers", ConfigFactory.load(ConfigFactory.parseString(Counter.CONFIG)));

  /** Cancels the timer if it has no command. */
  record Later(String key, RaftRequest<?> command, long millis, boolean repeats)
      implements RaftRequest<Void>, Serializable {}

  private static final RaftBehavior<Long> TIMED =
      Counter.NEW.onCommand(Later.class, TimersTest::later);

  private final Codec codec = new PekkoCodec(SYSTEM);
  private final MachineLog log = new MachineLog(codec);
  private final TypedMachine<Long> leader = log.machine(TIMED);

  @AfterAll
  static void terminate() {
    SYSTEM.terminate();
  }

  private static RaftEffect<Long, Void> later(long count, Later it) {
    RaftEffect<Long, Void> same = RaftEffect.of(count, null);
    Duration delay = Duration.ofMillis(it.millis());
    if (it.command() == null) {
      return same.cancelTimer(it.key());
    }
    return it.repeats()
        ? same.startTimerWithFixedDelay(it.key(), it.command(), delay)
        : same.startSingleTimer(it.key(), it.command(), delay);
  }

  private static Later once(String key, RaftRequest<?> command, long millis) {
    return new Later(key, command, millis, false);
  }

  @Test
  void timersFireInTheOrderOfTheirTimesUnlessReplacedOrCancelled() {
    log.commit(leader, 100, once("a", new Times(3), 20), once("b", new Add(1), 5));
    log.commit(leader, 101, once("b", new Add(2), 10), once("c", new Add(50), 5));
    log.commit(leader, 102, once("c", null, 0));
    assertThat(leader.nextDeadline()).isEqualTo(111);
    log.commit(leader, 500);
    assertThat(leader.state()).isEqualTo(6);
    assertThat(log.replayed(TIMED).state()).isEqualTo(6);
    assertThat(log.replayed(TIMED).nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aRepeatedTimerMakesUpForNoOutageAndOutlivesARejection() {
    log.commit(leader, 0, new Add(1), new Later("a", new Add(-1), 10, true));
    log.commit(leader, 1_000);
    log.commit(leader, 1_010, new Add(5));
    assertThat(leader.state()).isEqualTo(5);
    assertThat(log.replayed(TIMED).nextDeadline()).isEqualTo(1_020);
  }

  @Test
  void aDeposedLeaderTakesBackItsFiringsAndItsTimers() {
    log.commit(leader, 0, once("a", new Add(1), 10));
    leader.fireTimer(4, 10);
    leader.speculate(5, 10, log.frame(once("a", new Add(7), 1)));
    leader.speculate(6, 10, log.frame(once("b", new Add(7), 1)));
    leader.abandon();
    assertThat(leader.timers().all()).map(Timers.Timer::due).containsExactly(10L);
    assertThat(leader.state()).isZero();
  }

  @Test
  void aSnapshotKeepsTheTimersForAVersionThatKnowsTheirCommands() throws IOException {
    log.commit(leader, 0, new Add(2), once("\ud800", new Times(3), 10));
    byte[] snapshot = MachineLog.snapshot(leader);
    var restored = log.restored(TIMED, snapshot);
    assertThat(restored.timers().first().sums()).isEqualTo(FieldSums.of(new Times(3)));
    log.commit(restored, 10);
    assertThat(log.replayed(TIMED).state()).isEqualTo(6);
    assertThat(MachineLog.snapshot(restored)).as("format 5 reads it").startsWith(2);
    assertThatThrownBy(() -> log.restored(Counter.OLD, snapshot))
        .isInstanceOf(Diverged.class)
        .hasMessageContainingAll("the command of the timer", "is unknown");
  }

  @Test
  void aTimersCommandMayGainAFieldButNotLoseOne() {
    var handlers = new Handlers<>(TIMED, codec);
    Later now = once("a", new Add(1), 10);
    Function<Map<String, Long>, Timers.Timer> startedWith =
        sums -> new Timers.Timer("a", 1, 0, log.frame(now), 0, codec.manifest(now), sums);
    Map<String, Long> before = FieldSums.of(now);
    assertThat(before.remove("Later.key")).isNotNull();
    assertThat(handlers.misreading(startedWith.apply(before))).isEmpty();
    before.put("Later.hall", 7L);
    assertThat(handlers.misreading(startedWith.apply(before)).orElseThrow())
        .contains("loses or alters Later.hall");
    var migrated = new Timers.Timer("a", 1, 0, log.frame(now), 0, "an older version", before);
    assertThat(handlers.misreading(migrated).orElseThrow())
        .contains("loses Later.hall, and leaves the new Later.repeats empty");
  }

  @Test
  void aVersionThatStartsNoTimerDoesNotServe() {
    log.commit(leader, 0, once("a", new Add(1), 10));
    var old = Counter.NEW.onCommand(Later.class, (count, it) -> RaftEffect.of(count, null));
    assertThatThrownBy(() -> log.replayed(old)).isInstanceOf(Diverged.class);
  }

  @Test
  void aTimerThatCouldNotFireRejectsItsCommand() {
    var any = log.machine(TIMED.onCommand(Other.class, (count, it) -> RaftEffect.of(count, null)));
    assertThat(log.commit(leader, 0, once("a", new Other(1), 1), once("a", Get.INSTANCE, 1)))
        .satisfiesExactly(
            why -> assertThat(why).contains("no handler for"),
            why -> assertThat(why).contains("Get is a query"));
    assertThat(log.commit(any, 0, once("a", new Other(new byte[70_000]), 1)).get(0))
        .contains("has over 65536 bytes");
    assertThat(log.commit(any, 0, once("a", new Add(1), Long.MAX_VALUE)).get(0))
        .contains("over 1,000 years");
    assertThat(any.nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aCommandGetsItsOwnTimeWhenItIsRunAgain() {
    var stamps =
        RaftBehavior.of("stamps", new long[1])
            .onTimedCommand(
                Add.class,
                (sum, it, now) -> {
                  sum[0] += now.toEpochMilli();
                  return RaftEffect.of(sum, 1 / it.amount());
                })
            .onTimedQuery(Get.class, (sum, it, now) -> now.toEpochMilli());
    var machine = log.machine(stamps);
    log.commit(machine, 7, new Add(1));
    log.commit(machine, 30, new Add(0), new Add(1));
    assertThat(machine.state()).containsExactly(37);
    assertThat(log.replayed(stamps).state()).containsExactly(37);
    byte[] reply = machine.query(Tagged.of(Tagged.QUERY, codec.write(Get.INSTANCE)), 44);
    assertThat(codec.read(Tagged.body(reply))).isEqualTo(44L);
  }

  @Test
  void theStoredFormsStay() {
    assertThat(HexFormat.of().formatHex(new Firing("a", new byte[] {1}).frame()))
        .isEqualTo("0600000000ffffffff00000001006101");
    assertThat(new Timers.Timer("a", 10, 5, new byte[0], 7, "", Map.of()).hash())
        .isEqualTo(0x4618a69d199c7f70L);
  }
}
