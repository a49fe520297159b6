package dev.troupe.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.raft.apply.RaftApplier.Speculate;
import dev.troupe.raft.apply.ReplayCost;
import dev.troupe.raft.apply.Speculator;
import dev.troupe.raft.apply.Speculator.Speculated;
import dev.troupe.raft.log.Entry;
import dev.troupe.raft.log.SessionLimits;
import dev.troupe.raft.protocol.MemberProtocol;
import dev.troupe.raft.session.SessionTable;
import dev.troupe.raft.setup.Parent;
import dev.troupe.raft.setup.RaftSetup;
import java.io.InputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The place of a timer's firing among the commands of a batch. */
class SpeculatorTest {
  private static final long DUE = 15;

  private final TestInbox<MemberProtocol.Command> member = TestInbox.create();
  private final BehaviorTestKit<Speculate> applier = applier();

  @Test
  void aBatchEndsBeforeTheFirstCommandAtATimersTime() {
    Speculated first = speculate(DUE - 5, DUE - 1, DUE, DUE + 1);
    assertThat(commands(first)).containsExactly("at 10", "at 14");
    assertThat(first.taken()).isEqualTo(2);

    Speculated second = speculate(DUE, DUE + 1);
    assertThat(commands(second)).containsExactly("timer", "at 15", "at 16");
    assertThat(second.taken()).isEqualTo(2);
  }

  private Speculated speculate(long... times) {
    List<Entry> entries = Arrays.stream(times).mapToObj(SpeculatorTest::command).toList();
    member.getAllReceived();
    applier.run(new Speculate(1, 1, times[0], entries, true));
    return (Speculated) ((Parent.OfLife) member.receiveMessage()).message();
  }

  private static Entry command(long time) {
    byte[] text = ("at " + time).getBytes(UTF_8);
    return new Entry(1, time, Entry.Kind.COMMAND, Call.NO_SESSION, 0, 0, text);
  }

  private static List<String> commands(Speculated batch) {
    return batch.entries().stream()
        .filter(entry -> entry.kind() == Entry.Kind.COMMAND)
        .map(entry -> new String(entry.command(), UTF_8))
        .toList();
  }

  private BehaviorTestKit<Speculate> applier() {
    Config config = ConfigFactory.load();
    RaftSettings settings = RaftSettings.of(config);
    RaftSetup setup =
        new RaftSetup(
            "g",
            "a",
            Configuration.NONE,
            settings,
            new Stopped(),
            null,
            null,
            null,
            null,
            null,
            null);
    SessionTable sessions = new SessionTable(SessionLimits.of(settings.sessions()));
    return BehaviorTestKit.create(
        Behaviors.<Speculate>setup(
            context -> {
              var speculator =
                  new Speculator(
                      context,
                      setup,
                      Parent.of(member.getRef()),
                      new OneTimer(),
                      sessions,
                      new ReplayCost(Duration.ZERO));
              return Behaviors.receiveMessage(
                  batch -> {
                    speculator.speculate(batch);
                    return Behaviors.same();
                  });
            }),
        "applier",
        config);
  }

  /** No batch ends because it is slow. */
  private static final class Stopped implements RaftClock {
    @Override
    public long monotonicNanos() {
      return 0;
    }

    @Override
    public long wallMillis() {
      return 0;
    }
  }

  /** A machine without a state, whose only timer is due at {@link #DUE}. */
  private static final class OneTimer implements SpeculativeMachine {
    private long deadline = DUE;

    @Override
    public long nextDeadline() {
      return deadline;
    }

    @Override
    public Execution fireTimer(long index, long timeMillis) {
      deadline = Long.MAX_VALUE;
      return speculate(index, timeMillis, "timer".getBytes(UTF_8));
    }

    @Override
    public Execution speculate(long index, long timeMillis, byte[] command) {
      return new Execution(command, command);
    }

    @Override
    public boolean confirmBatch() {
      return true;
    }

    @Override
    public byte[] outcomes(long index) {
      return new byte[1];
    }

    @Override
    public boolean isUnchecked() {
      return false;
    }

    @Override
    public boolean isSettled() {
      return true;
    }

    @Override
    public boolean takeSnapshotWish() {
      return false;
    }

    @Override
    public void abandon() {}

    @Override
    public void expect(long index, byte[] outcomes) {}

    @Override
    public void acceptChanges(boolean accepts) {}

    @Override
    public void onSnapshot(long index) {}

    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[] query(byte[] query) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Capture capture() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void restore(InputStream in) {
      throw new UnsupportedOperationException();
    }
  }
}
