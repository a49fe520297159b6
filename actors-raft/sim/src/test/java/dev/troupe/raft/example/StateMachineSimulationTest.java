package dev.troupe.raft.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.raft.Call;
import dev.troupe.raft.RunReport;
import dev.troupe.raft.RunSettings;
import dev.troupe.raft.SimRequest;
import dev.troupe.raft.SimWorkload;
import dev.troupe.raft.StateMachine;
import dev.troupe.raft.StateMachineSimulation;
import dev.troupe.testkit.judge.CounterModel;
import dev.troupe.testkit.judge.Model;
import dev.troupe.testkit.sim.Fault;
import dev.troupe.testkit.sim.NemesisPlan;
import dev.troupe.testkit.sim.ShrunkFailure;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The simulation finds the usual mistakes of a state machine, through its public entry alone. */
class StateMachineSimulationTest {
  private static final Model<Integer> MODEL = Model.of(0, String.class, StockTest::step);
  private static final RunSettings CALM =
      new RunSettings(3, 1, 20, Duration.ZERO, Duration.ofSeconds(2));

  private static StateMachineSimulation of(Supplier<StateMachine> machine) {
    return StateMachineSimulation.of(machine, client -> StockTest::request, MODEL);
  }

  @Test
  void aSeedDecidesARunWithFaultsAndSnapshots() {
    RunReport report = of(StockMachine::new).run(1);
    assertThat(report.answered()).isGreaterThan(100).isLessThan(report.calls());
    assertThat(report.exercised().crashes()).isPositive();
    assertThat(report.exercised().snapshotsTaken()).isPositive();
    assertThat(of(StockMachine::new).run(1)).isEqualTo(report);
  }

  @Test
  void ownFaultsAndSettingsReplaceTheUsualOnes() {
    RunReport report =
        of(StockMachine::new)
            .withFaults(NemesisPlan.all().only(Fault.PARTITION))
            .withConfig("troupe.raft.snapshot.log-bytes = 1 MiB")
            .run(1);
    assertThat(report.faults()).isPositive();
    assertThat(report.exercised().crashes()).isZero();
    assertThat(report.exercised().snapshotsTaken()).isZero();
  }

  @Test
  void aWrongReplyIsShrunkAndReplayed() {
    class Overdrawn extends StockMachine {
      @Override
      public byte[] apply(long index, long timeMillis, byte[] command) {
        stock += Integer.parseInt(new String(command, UTF_8));
        return query(command);
      }
    }
    StateMachineSimulation simulation =
        StateMachineSimulation.of(
                Overdrawn::new, client -> random -> SimRequest.write("tea", "-1"), MODEL)
            .withSettings(CALM);

    assertThatThrownBy(() -> simulation.check(1))
        .isInstanceOfSatisfying(
            ShrunkFailure.class,
            failure -> {
              assertThat(failure.events()).hasSize(1);
              assertThat(failure.replay())
                  .contains("#aWrongReplyIsShrunkAndReplayed' -Dsim.seed=1");
              String keep = failure.replay().split("-Dsim.keep=")[1];
              assertThatThrownBy(() -> simulation.runOnly(1, keep))
                  .hasMessageStartingWith("linearizability");
            });
  }

  @Test
  void aRestoreThatForgetsIsFound() {
    class Forgetful extends StockMachine {
      @Override
      public void restore(InputStream in) throws IOException {
        super.restore(in);
        stock = 0;
      }
    }
    assertThatThrownBy(() -> LongStream.rangeClosed(1, 10).forEach(of(Forgetful::new)::run))
        .hasMessageStartingWith("same reply");
  }

  @Test
  void statesThatDifferAreFoundThoughNoReplyShowsThem() {
    AtomicInteger made = new AtomicInteger();
    class Unlike extends StockMachine {
      private final int serial = made.incrementAndGet();

      @Override
      public Capture capture() {
        return out -> new DataOutputStream(out).writeInt(serial);
      }
    }
    assertThatThrownBy(() -> of(Unlike::new).withSettings(CALM).run(1))
        .hasMessageStartingWith("same state");
  }

  @Test
  void aCommandThatThrowsIsFound() {
    SimWorkload malformed = random -> SimRequest.write("tea", "many");
    assertThatThrownBy(
            () -> StateMachineSimulation.of(StockMachine::new, client -> malformed, MODEL).run(1))
        .hasMessageStartingWith("no member stops")
        .hasMessageContaining("NumberFormatException");
  }

  @Test
  void aQueryThatThrowsIsFound() {
    class Mute extends StockMachine {
      @Override
      public byte[] query(byte[] query) {
        throw new UnsupportedOperationException();
      }
    }
    assertThatThrownBy(() -> of(Mute::new).run(1)).hasMessageContaining("? failed as QUERY_FAILED");
  }

  @Test
  void aClientWithTypesOfItsOwnSeesItsReplies() {
    List<Object> replies = new ArrayList<>();
    class Adder implements SimWorkload {
      @Override
      public SimRequest next(RandomGenerator random) {
        return new SimRequest(
            Call.Kind.WRITE,
            "tea",
            new CounterModel.Add(2),
            "2".getBytes(UTF_8),
            reply -> Long.valueOf(new String(reply, UTF_8)));
      }

      @Override
      public void onReply(SimRequest request, Object reply) {
        replies.add(reply);
      }
    }
    StateMachineSimulation.of(StockMachine::new, client -> new Adder(), new CounterModel())
        .withSettings(CALM)
        .run(1);
    assertThat(replies).startsWith(2L, 4L, 6L);
  }
}
