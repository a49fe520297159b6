package dev.troupe.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.typed.Counter.Add;
import dev.troupe.raft.typed.Counter.Times;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import org.apache.pekko.actor.ActorSystem;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A serializer that alters only some numbers, which no kind of value gives away. */
class StateGuardTest {
  @AutoClose("terminate")
  private static final ActorSystem SYSTEM =
      ActorSystem.create("guard", ConfigFactory.load(ConfigFactory.parseString(Counter.CONFIG)));

  record Capped(long count, long[] ballast) implements Serializable {
    @SuppressWarnings("UnusedMethod") // the serializer calls it
    private Object readResolve() {
      return new Capped(Math.min(count, 100), ballast);
    }
  }

  private final MachineLog log = new MachineLog(new PekkoCodec(SYSTEM));

  /** {@code Times} adds 1 after so many milliseconds. */
  private static RaftBehavior<Capped> ofValues(int values) {
    return RaftBehavior.of("capped", new Capped(1, new long[values - 3]))
        .onCommand(
            Add.class,
            (it, add) -> RaftEffect.of(new Capped(it.count() + add.amount(), it.ballast()), 0L))
        .onCommand(
            Times.class,
            (it, delay) ->
                RaftEffect.of(it, 0L)
                    .startSingleTimer(
                        delay.toString(), new Add(1), Duration.ofMillis(delay.factor())));
  }

  @Test
  void aSmallStateIsCheckedAfterEachBatch() {
    var leader = log.machine(ofValues(2_000));
    log.commit(leader, 0, new Add(1));
    assertThat(log.commit(leader, 0, new Add(200)).get(0)).contains("after Add", "Capped.count");
  }

  @Test
  void aLargerOneIsCheckedByTheLogsTimeAndNoRestartAltersIt() {
    var behavior = ofValues(2_001);
    var leader = log.machine(behavior);
    log.commit(leader, 0, new Add(1));
    assertThat(log.commit(leader, 19, new Add(200))).isEmpty();
    assertThat(log.commit(leader, 20, new Add(1)).get(0)).contains("already before Add");
    var follower = log.replayed(behavior);
    assertThat(follower.state().count()).isEqualTo(202);
    assertThatThrownBy(() -> MachineLog.snapshot(follower))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("Capped.count");
  }

  @Test
  void timersWaitUntilARefusedStateIsMended() {
    var behavior = ofValues(5_000);
    var leader = log.machine(behavior);
    log.commit(leader, 0, new Times(100), new Times(101));
    log.commit(leader, 1, new Add(200));
    log.commit(leader, 500);
    var successor = log.replayed(behavior);
    log.commit(successor, 600);
    assertThat(log.commit(successor, 700, new Add(-200))).isEmpty();
    log.commit(successor, 700);
    assertThat(log.replayed(behavior).state().count()).isEqualTo(3);
    assertThat(successor.timers().all()).isEmpty();
    leader.abandon();
    assertThat(leader.nextDeadline()).isEqualTo(100);
  }
}
